package dev.holdpoint.review.derive;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.RestoreEffects;
import dev.holdpoint.core.plan.RestoreEffects.Difference;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Judges a restore by the resources that the state would stop tracking. */
public final class RestoreFindings {

    /** The rule id of every finding about a restore. */
    public static final Rule RULE = new Rule(
            "state-restore",
            Rule.Group.ATTENTION,
            "a change makes a former version, a candidate or an outside state the current state",
            "ask, high; critical if it forgets data, keys or secrets, or takes in a forked or unplanned state; refuse if it forgets or moves a guarded resource, unless it is a take-in with a lift",
            "A forgotten resource keeps running unmanaged, and the next apply may create it a second time.");

    private RestoreFindings() {}

    /**
     * @param source such as "serial 7"
     * @param shown redacts an address
     */
    static Verdict judge(
            String source, List<Difference> differences, EffectivePolicy policy, UnaryOperator<String> shown) {
        List<Finding> findings = new ArrayList<>();
        for (Difference one : differences) {
            if (one.forgets() || one.kind() == RestoreEffects.Kind.MOVED) {
                finding(one, policy, shown).ifPresent(findings::add);
            }
        }
        long forgotten = differences.stream().filter(Difference::forgets).count();
        findings.add(RULE.ask(Tier.HIGH)
                .saw("restores the state from " + source + " and forgets " + forgotten
                        + (forgotten == 1 ? " resource." : " resources."))
                .approvers(
                        "Check that each forgotten resource no longer exists, or that somebody will import or delete it.",
                        "Check that stacks and pipelines that read this stack's outputs can use the restored values."));
        return verdict(findings);
    }

    /** The verdict of the worst finding, which comes first. */
    static Verdict verdict(List<Finding> unsorted) {
        List<Finding> findings = unsorted.stream()
                .sorted(Comparator.comparing((Finding finding) -> finding.severity() != Severity.REFUSE)
                        .thenComparing(finding -> finding.tier() != Tier.CRITICAL))
                .toList();
        Finding worst = findings.getFirst();
        return worst.severity() == Severity.REFUSE
                ? new Verdict.Refused(worst.tier(), findings)
                : new Verdict.Humans(worst.tier(), findings);
    }

    private static Optional<Finding> finding(Difference one, EffectivePolicy policy, UnaryOperator<String> shown) {
        // A lift does not count: an ordinary change can use it, with its own checks.
        Optional<Guard> guard = guards(one, policy).findFirst();
        if (guard.isPresent()) {
            return Optional.of(RULE.refuse(Tier.CRITICAL)
                    .at(shown.apply(one.address()))
                    .saw("the restore would " + (one.forgets() ? "forget it" : "move it to another address")
                            + "; the guard '" + guard.get().name() + "' covers it.")
                    .requester(
                            "Restore a version that has this resource at this address; `holdpoint state list` shows the versions.",
                            "Or have the guard lifted, remove the resource from the state with an ordinary change, and"
                                    + " restore afterwards."));
        }
        if (!one.forgets()) {
            return Optional.empty();
        }
        return weight(one, policy)
                .map(why -> RULE.ask(Tier.CRITICAL)
                        .at(shown.apply(one.address()))
                        .saw("the restore would forget it, and " + why + ".")
                        .approvers("Check that nothing uses it, or import it again before the next apply."));
    }

    /** The guards that cover the resource. */
    static Stream<Guard> guards(Difference one, EffectivePolicy policy) {
        TypeFacts facts = facts(one, policy);
        return policy.guards().stream()
                .filter(it ->
                        it.covers(one.instance(), facts) || possible(facts).anyMatch(it.holds()::contains));
    }

    /** Why forgetting the resource is critical; empty if it is not. */
    static Optional<String> weight(Difference one, EffectivePolicy policy) {
        TypeFacts facts = facts(one, policy);
        return policy.gate().stream().anyMatch(pattern -> Guard.fitsAddress(pattern, one.instance()))
                ? Optional.of("Holdpoint itself depends on it")
                : Stream.concat(facts.all().stream(), possible(facts))
                        .filter(Holds::stateful)
                        .sorted()
                        .findFirst()
                        .map(holds -> "it can contain " + holds.word());
    }

    private static TypeFacts facts(Difference one, EffectivePolicy policy) {
        return policy.catalog().facts(Address.type(one.instance()), one.instance());
    }

    /** The contents that depend on attribute values. States are compared by digests, so each of them counts. */
    private static Stream<Holds> possible(TypeFacts facts) {
        return facts.where().values().stream().flatMap(values -> values.values().stream());
    }
}
