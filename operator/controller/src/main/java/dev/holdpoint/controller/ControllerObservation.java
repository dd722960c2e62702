package dev.holdpoint.controller;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.core.flow.CommonFacts;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundSources;
import java.util.Optional;

/**
 * The data that one reconcile of the controller read: the snapshot to decide on, and the objects that its step needs.
 *
 * @param baseHead of the base branch; a new change reads it without a context
 * @param context empty while the change is new or queued, or its settings are not in force
 * @param round present in the phases that read the change's branch
 * @param planning present in the phase Planning
 */
record ControllerObservation(
        ControllerSnapshot snapshot,
        Optional<String> baseHead,
        Optional<ChangeContext> context,
        Optional<Round> round,
        Optional<Planning> planning) {

    /** The branch of an open change, and the stored plan of its current round. */
    record Round(
            ChangeContext context, CommonFacts change, ChangeBranch.Found branch, Optional<InfrastructurePlan> plan) {
        ControllerObservation with(ControllerSnapshot snapshot) {
            return with(snapshot, Optional.empty());
        }

        ControllerObservation with(ControllerSnapshot snapshot, Optional<Planning> planning) {
            return new ControllerObservation(
                    snapshot, baseHeadOf(context), Optional.of(context), Optional.of(this), planning);
        }
    }

    record Planning(
            Optional<Rendered> rendered, ChangeSplitter.Observation split, LazyFact<Optional<CapabilityGate>> gate) {}

    /** The review of a rendered plan. Its preview commit is written to the local repository. */
    record Rendered(RoundSources sources, Preview preview, String previewCommit) {}

    static ControllerObservation withoutRound(ControllerSnapshot snapshot, Optional<ChangeContext> context) {
        return new ControllerObservation(
                snapshot,
                context.flatMap(ControllerObservation::baseHeadOf),
                context,
                Optional.empty(),
                Optional.empty());
    }

    private static Optional<String> baseHeadOf(ChangeContext context) {
        return context.refs().at(context.baseRef());
    }

    Optional<ChangeBranch.Standing> verifiedBranch() {
        return round.flatMap(it -> it.branch().standing());
    }

    Optional<InfrastructurePlan> plan() {
        return round.flatMap(Round::plan);
    }

    Optional<Rendered> rendered() {
        return planning.flatMap(Planning::rendered);
    }
}
