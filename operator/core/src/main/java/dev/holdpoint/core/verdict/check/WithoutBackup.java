package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.dataloss.LiftMatches;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.GuardExemption;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** The findings for a resource whose bound lift names no backup. */
final class WithoutBackup {
    private WithoutBackup() {}

    /** Empty if no such lift applies. */
    static Optional<Finding> finding(CheckInput seen, ClassifiedChange one) {
        Stream<GuardExemption> lifts = new LiftMatches(seen, one).bound();
        if (one.action().effect() == Effect.FORGET) {
            return lifts.findAny()
                    .map(lift -> StatefulDestroy.RULE
                            .ask(Tier.CRITICAL)
                            .at(one.action())
                            .saw(StatefulDestroy.effect(one))
                            .because("Later plans and guards of this stack no longer cover it.")
                            .approvers("Ask which stack imports it, and check that a guard covers it there."));
        }
        return waived(seen, one, lifts, StatefulDestroy.RULE, one.action(), StatefulDestroy.effect(one));
    }

    /**
     * Empty if none of the lifts states that the resource's data is not needed.
     *
     * @param cause the action that loses the data
     */
    static Optional<Finding> waived(
            CheckInput seen,
            ClassifiedChange one,
            Stream<GuardExemption> lifts,
            Rule rule,
            PlannedAction cause,
            String effect) {
        return lifts.filter(lift -> lift.waiver().isPresent())
                .min(Comparator.comparing(GuardExemption::since))
                .map(lift -> waived(seen, one, lift, rule, cause, effect));
    }

    private static Finding waived(
            CheckInput seen, ClassifiedChange one, GuardExemption lift, Rule rule, PlannedAction cause, String effect) {
        DataWaiver waiver = lift.waiver().orElseThrow();
        String saw = DataWaiver.NO_BACKUP + " " + effect
                + " The signers of its lift state that the data is not needed: `"
                + waiver.reason().replaceAll("[`\\p{C}]", " ") + "`.";
        if (waiver.waited() || !DataWaiver.mustWait(seen, one.action())) {
            return rule.ask(Tier.CRITICAL)
                    .at(cause)
                    .saw(saw)
                    .approvers("Check that nobody needs this data. It cannot be recovered.");
        }
        return rule.refuse(Tier.CRITICAL)
                .at(cause)
                .saw(saw + " That counts after 24 hours, because "
                        + (seen.terms().production() ? "this is production." : "the stack may have imported it."))
                .requester(
                        "After " + lift.since().plus(DataWaiver.WAIT) + ", "
                                + seen.background().requested().planAgain() + ".",
                        "A lift with a tested backup needs no wait.");
    }
}
