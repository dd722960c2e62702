package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Sentences;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.Lowered;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What somebody changed past the gate. */
final class Drift implements Check {
    static final Rule RULE = new Rule(
            "drift",
            "the refresh finds that something was deleted, or changed from what the configuration says, outside of this stack's"
                    + " changes",
            "note, also where more can reach it by a rule or policy, which a resource of its own may have brought, or where the plan"
                    + " puts it back; ask, critical, where something that holds data, keys or secrets is gone, or a protection or a"
                    + " backup of such a thing was lowered that way; ask, high, where another one was, one switch opened the thing,"
                    + " or something is gone that no catalog knows",
            "Somebody works past the gate, and the plan may undo it or build on it.");

    private static final String[] STEPS = {
        "Ask who did that, and why; the cloud's audit log names them.",
        "Have it put back first: by a change of its own, before anything else."
    };

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        List<Finding> found = new ArrayList<>();
        List<String> others = new ArrayList<>();
        Drifted drifted = new Drifted(seen);
        drifted.byHand().forEach(one -> found.add(outside(one)));
        drifted.byWhomever().forEach(one -> found.add(sinceTheLastApply(one)));
        Set<String> reached = found.stream().map(Finding::address).collect(Collectors.toSet());
        for (PlannedAction action : seen.plan().drift()) {
            Weighed one = new Weighed(action, seen.terms().catalog().facts(action, action.address()));
            List<Lowered> lowered = Lowered.in(one).stream()
                    // An autoscaler sheds volumes as it was told to; no approval brings them back.
                    .filter(protection -> !protection.isOfScaling() && !drifted.isPutBack(protection))
                    .toList();
            Optional<Finding> lost = lost(seen, one);
            lost.ifPresent(found::add);
            lowered.forEach(protection -> found.add(RULE.ask(protection.tier())
                    .at(action)
                    .saw("outside of any change, " + protection.sentence())
                    .approvers(STEPS)));
            if (lowered.isEmpty()
                    && lost.isEmpty()
                    && !reached.contains(action.address())
                    && action.managed()
                    && isSomebodysDoing(seen.plan(), action)) {
                others.add(action.address() + (action.effect() == Effect.DELETE ? " (deleted)" : ""));
            }
        }
        if (!others.isEmpty()) {
            found.add(RULE.note(Tier.NONE)
                    .saw("changed outside of this stack's changes: " + Sentences.list(others) + ".")
                    .requester("Look whether the plan undoes what somebody did on purpose."));
        }
        return found;
    }

    /** Of one thing alone nobody can tell a wrong account from a loss; the apply forgets it either way. */
    private static Optional<Finding> lost(Case seen, Weighed one) {
        TypeFacts facts = one.facts();
        boolean stateful = facts.holds().stateful();
        if (!RealityLost.isGone(one.action()) || (facts.known() && !stateful)) {
            return Optional.empty();
        }
        Tier tier = stateful && !facts.newVersion() ? Tier.CRITICAL : Tier.HIGH;
        return Optional.of(RULE.ask(seen.disposable().isPresent() ? Tier.NORMAL : tier)
                .at(one.action())
                .saw(
                        (stateful ? "it holds " + facts.holds().word() : "no catalog knows what it holds")
                                + ", and the engine looked for it and did not find it; after an apply no state knows it any more.")
                .approvers(
                        "Look whether it still exists. If it does, this plan looks for it in another account, region or"
                                + " cluster: reject it.",
                        "If it is gone, find out who deleted it, and what brings it back, before you approve."));
    }

    /** Said, and not asked about: nearly always it was a resource of this very stack. */
    private static Finding sinceTheLastApply(Finding one) {
        return new Finding(
                RULE.name(),
                Severity.NOTE,
                Tier.NONE,
                one.address(),
                one.effect(),
                one.type(),
                "Since the last apply, " + within(one.saw()),
                RULE.why(),
                List.of(
                        "If no resource of this stack says so, somebody did it by hand: the cloud's audit log names them."),
                one.nextActor());
    }

    /** In the middle of a sentence. */
    private static String within(String saw) {
        return saw.substring(0, 1).toLowerCase(Locale.ROOT) + saw.substring(1);
    }

    private static Finding outside(Finding one) {
        return new Finding(
                RULE.name(),
                one.severity(),
                one.tier(),
                one.address(),
                one.effect(),
                one.type(),
                "Outside of any change, " + within(one.saw()),
                RULE.why(),
                List.of(STEPS),
                one.nextActor());
    }

    /**
     * Clouds count, rename and fill in by themselves, and providers write nothing in several ways; a person's work shows where
     * the configuration says otherwise.
     */
    private static boolean isSomebodysDoing(Plan plan, PlannedAction action) {
        if (action.effect() == Effect.DELETE
                || !(Canonical.of(action.before()) instanceof Value.Fields(var before))
                || !(Canonical.of(action.after()) instanceof Value.Fields(var after))) {
            return true;
        }
        Map<String, Set<String>> configured = plan.configured().get(Address.configured(action.address()));
        return (configured == null ? before.keySet() : configured.keySet())
                .stream().anyMatch(name -> !Objects.equals(before.get(name), after.get(name)));
    }
}
