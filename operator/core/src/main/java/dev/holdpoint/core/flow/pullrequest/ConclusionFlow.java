package dev.holdpoint.core.flow.pullrequest;

import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.pullrequest.PullRequestKind.Source;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Action;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Comment;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.MarkMerged;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Release;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Wait;
import java.util.Optional;
import java.util.function.Supplier;

/** The part of {@link PullRequestFlow} for a change that has ended: mark its pull request as merged, close it, or leave it open. */
record ConclusionFlow(PullRequestSnapshot seen, Replies<PullRequestStep> steps, ClosedFlow closed) {
    /** Concludes a pull request that Holdpoint opened. */
    PullRequestStep own() {
        PullState state = seen.pull().state();
        FlowPhase phase = seen.change().phase();
        if (state == PullState.ABSENT) {
            return Release.AS_CLOSED;
        }
        if (seen.kind() instanceof PullRequestKind.Proposed(var retriable, var plansPullRequests) && retriable) {
            if (seen.others().newer().get()) {
                // The retry updates the pull request. A release would delete its branch.
                return state.isOpen() ? Wait.IDLE : Release.of(state);
            }
            if (state.isOpen() && (phase == FlowPhase.APPLIED || plansPullRequests)) {
                return show("").end(Wait.IDLE);
            }
        }
        if (seen.kind() instanceof PullRequestKind.Unapplied && phase == FlowPhase.FAILED && state.isOpen()) {
            return CommandFlow.onOwn(seen, steps)
                    .then(() ->
                            steps.taken().containsKey(Action.PLAN_UNAPPLIED) ? conclude() : show("").end(Wait.IDLE));
        }
        return conclude();
    }

    /** Closing also withdraws a retry. */
    PullRequestStep revisedElsewhere() {
        return leave("A revision of this change has a pull request of its own, so this one is closed.");
    }

    PullRequestStep source(Source source) {
        if (seen.pull().state() == PullState.ABSENT) {
            return Release.AS_CLOSED;
        }
        return seen.isReplaced()
                ? steps.takeIf(source.grouped(), Action.FINISH_COMMENT).end(Release.AS_DETACHED)
                : conclude();
    }

    /** After a squash of the linked pull request, the forge cannot show its source as merged. */
    PullRequestStep linkedSource(PullRequestKind.Linked linked, Supplier<PullRequestStep> next) {
        PullRequestSnapshot.Pull source = linked.source();
        if (!seen.change().isAppliedInFull()
                || !source.state().isOpen()
                || seen.base().merge().get().isEmpty()) {
            return next.get();
        }
        return source.inBase().get()
                ? steps.take(new MarkMerged(
                                source.number(), seen.base().merge().get().orElseThrow()))
                        .then(next)
                : steps.takeIf(linked.nothingLeft().get(), Action.CLOSE_SOURCE).then(next);
    }

    private PullRequestStep conclude() {
        return closed.alarm(seen.pull())
                .takeIf(isAbandonedFollowUp(), Action.OFFER_REVERT)
                .then(() -> seen.change().isAppliedInFull() && seen.pull().state() != PullState.MERGED
                        ? applied()
                        : leave(""));
    }

    private boolean isAbandonedFollowUp() {
        PullRequestSnapshot.Change change = seen.change();
        return change.followUp()
                && (change.phase() == FlowPhase.WITHDRAWN || change.phase() == FlowPhase.EXPIRED)
                && !change.isWithdrawnFor(WithdrawalReason.Cause.PLANNED_AGAIN)
                && !seen.isReplaced();
    }

    private PullRequestStep applied() {
        Optional<String> merge = seen.base().merge().get();
        if (merge.isEmpty()) {
            // A closed pull request may be reopened for the merge.
            return show("").end(Wait.IDLE);
        }
        if (!seen.pull().state().isOpen()) {
            return leave("");
        }
        String merged = "The edits are merged as " + merge.get() + ". ";
        if (seen.pull().inBase().get()) {
            return steps.ask(
                    new MarkMerged(seen.pull().number(), merge.get()),
                    reply -> reply instanceof Reply.Denied(var why)
                            ? leave(merged + why)
                            : show("").take(Action.SET_APPLIED).end(Release.AS_MERGED));
        }
        if (!seen.base().mergeRecorded()) {
            // The forge may still be recording its own squash.
            return show("").end(Wait.SOON);
        }
        if (seen.kind() instanceof Source source) {
            return leave(
                    "This stack's edits are merged as " + merge.get() + ". The pull request stays open for its other "
                            + (source.grouped() ? "stacks and edits." : "edits."));
        }

        return leave(
                seen.base().unchanged().get()
                        ? "This change edits no file, so its pull request is closed with nothing to merge."
                        : merged + "The base branch does not contain this pull request's commits.");
    }

    private PullRequestStep leave(String note) {
        PullState state = seen.pull().state();
        return state.isOpen() && !(seen.kind() instanceof Source)
                ? show(note).take(Action.CLOSE).end(Release.AS_CLOSED)
                : show(note).end(Release.of(state));
    }

    /** Only a head with exactly the applied edits turns green. The intake sets the status of an author's head that has more. */
    private Replies.Sequence<PullRequestStep> show(String note) {
        Replies.Sequence<PullRequestStep> comment = steps.take(new Comment(note));
        boolean source = seen.kind() instanceof Source;
        if (seen.change().isAppliedInFull()) {
            return comment.take(Action.ANSWER_LATE_REVIEWS)
                    .takeIf(
                            source
                                    ? seen.pull().state() == PullState.MERGED
                                    : seen.pull().hasEdits().get(),
                            Action.SET_APPLIED);
        }
        return comment.takeIf(
                !source
                        || (!seen.change().isWithdrawnFor(WithdrawalReason.Cause.NO_EDITS)
                                && seen.pull().hasEdits().get()),
                Action.SET_STATUS);
    }
}
