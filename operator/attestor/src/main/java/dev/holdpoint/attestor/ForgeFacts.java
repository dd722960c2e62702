package dev.holdpoint.attestor;

import dev.holdpoint.attestor.AttestorObservation.InContext;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.reconcile.watch.ObservedForge;
import java.util.List;
import java.util.Optional;

/** The facts about a pull request that a ledger step is about to read. They are requested together, and decide nothing here. */
record ForgeFacts(long number, boolean reviews, boolean pushes, boolean rules, boolean comments) {
    static Optional<ForgeFacts> of(InContext seen, AttestStep.Append step) {
        ChangeContext context = seen.context();
        boolean release = step instanceof AttestStep.PushIntent;
        boolean votes = step instanceof AttestStep.RecordVotes;
        // An order that is held, for example by a window, is tried again without reading its rules.
        boolean rules = release
                || (votes
                        && seen.snapshot().phase() == FlowPhase.AWAITING_APPROVAL
                        && !ChangeGroup.isMember(seen.change()));
        return Optional.ofNullable(seen.change().getStatus().pullRequest)
                .map(pull -> pull.number)
                .filter(any -> context.dependsOnForge() && (release || votes || step instanceof AttestStep.NumberOrder))
                .map(number -> new ForgeFacts(
                        number,
                        context.settings().countsReviews(),
                        PlanHeads.isOnSource(seen.change())
                                && ParentChanges.of(seen.change()).isEmpty(),
                        rules,
                        release));
    }

    /** Pushes and rules belong to a head, so they are read after it. */
    void prefetch(ObservedForge forge) {
        Concurrently.prefetch(List.of(
                when(reviews, () -> forge.reviews(number)),
                when(comments, () -> forge.comments(number)),
                when(pushes, () -> forge.get(number).ifPresent(forge::pushes)),
                when(rules, () -> forge.get(number).ifPresent(forge::unmetRules))));
    }

    private static Runnable when(boolean needed, Runnable read) {
        return needed ? read : () -> {};
    }
}
