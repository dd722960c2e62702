package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.dataloss.LoweredProtection;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports changes that were made outside Holdpoint. */
final class Drift implements Check {
    static final Rule RULE = new Rule(
            "drift",
            Rule.Group.ATTENTION,
            "the refresh finds that a resource was deleted or changed outside Holdpoint",
            "ask, critical, if a resource that stores data, keys or secrets is missing or had a protection or"
                    + " backup weakened; ask, high, if another protection was weakened, one setting exposed the resource, or"
                    + " a resource of an unknown type is missing; otherwise note, also if a separate rule or policy resource may have"
                    + " caused it. `hand-fix-undone` reports the drift that the plan reverts",
            "Someone made a change without a review, and this plan may undo it or build on it.");

    private static final String[] STEPS = {
        "Find out who did this, and why, in the cloud's audit log.", "Have it reverted first, in a separate change."
    };

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        List<String> others = new ArrayList<>();
        Drifted drifted = new Drifted(seen);
        drifted.byHand().forEach(one -> found.add(outside(one)));
        drifted.byWhomever().forEach(one -> found.add(sinceTheLastApply(one)));
        Set<String> reached = Stream.concat(found.stream(), new HandFixUndone().judge(seen).stream())
                .map(Finding::address)
                .collect(Collectors.toSet());
        OwnRoutes routes = new OwnRoutes(seen.plan());
        Set<String> dropped = RealityLost.accepted(seen);
        for (PlannedAction reported : seen.plan().drift()) {
            if (dropped.contains(reported.address())) {
                continue;
            }
            PlannedAction action = routes.without(reported);
            ClassifiedChange one =
                    new ClassifiedChange(action, seen.terms().catalog().facts(action, action.address()));
            List<LoweredProtection> lowered = LoweredProtection.in(one).stream()
                    // An autoscaler sheds volumes as it was told to; no approval brings them back.
                    .filter(protection -> !protection.isOfScaling() && !drifted.isPutBack(protection))
                    .toList();
            Optional<Finding> lost = lost(seen, one);
            lost.ifPresent(found::add);
            for (LoweredProtection protection : lowered) {
                Finding finding = RULE.ask(protection.tier())
                        .at(action)
                        .saw(protection.sentence())
                        .approvers(STEPS);
                found.add(drifted.mayMirrorAnotherResource(protection) ? sinceTheLastApply(finding) : outside(finding));
            }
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
                    .saw("changed outside Holdpoint: " + FindingPhrases.list(others) + ".")
                    .requester("Check whether the configuration should have that change."));
        }
        return found;
    }

    /** Of one thing alone nobody can tell a wrong account from a loss; the apply forgets it either way. */
    private static Optional<Finding> lost(CheckInput seen, ClassifiedChange one) {
        TypeFacts facts = one.facts();
        boolean stateful = facts.holds().stateful();
        if (!RealityLost.isGone(one.action()) || (facts.known() && !stateful)) {
            return Optional.empty();
        }
        Tier tier = stateful && !facts.newVersion() ? Tier.CRITICAL : Tier.HIGH;
        return Optional.of(RULE.ask(seen.disposable().isPresent() ? Tier.NORMAL : tier)
                .at(one.action())
                .saw((stateful ? "it stores " + facts.holds().word() : "its type is not in the catalog")
                        + ", and the refresh did not find it. The apply removes it from the state.")
                .approvers(
                        "Check whether it still exists. If it does, this plan uses the wrong account, region or cluster: reject it.",
                        "If it is gone, find out who deleted it and how to restore it before you approve."));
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
                "Changed since the last apply: " + within(one.saw()),
                RULE.why(),
                List.of("If no resource in this stack caused this, it was done by hand: check the cloud's audit log."),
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
                "Changed outside Holdpoint: " + within(one.saw()),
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
        // Without a block to compare with, only timestamps such as latest_restorable_time are known to be the cloud's.
        Stream<String> names = configured == null
                ? before.keySet().stream().filter(name -> !name.endsWith("_time"))
                : configured.keySet().stream();
        return names.anyMatch(name -> !Objects.equals(before.get(name), after.get(name)));
    }
}
