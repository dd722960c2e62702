package dev.holdpoint.core.flow.pullrequest;

import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.LazyFact;
import java.util.Optional;

/**
 * The facts about a change and its pull request in one reconcile.
 *
 * @param recorded whether the change's status has the pull request's number
 * @param planned whether every stack that shares the pull request's comment has its plan
 */
public record PullRequestSnapshot(
        Change change,
        PullRequestKind kind,
        boolean recorded,
        Pull pull,
        Base base,
        Others others,
        LazyFact<Boolean> planned,
        LazyFact<Optional<PlanCommand>> command) {
    /** Whether a newer change, or a notice of the intake, has taken over the source's comment and status. */
    boolean isReplaced() {
        return change.isWithdrawnFor(WithdrawalReason.Cause.NEW_COMMIT)
                || others.newer().get();
    }

    /**
     * The change that the pull request shows.
     *
     * @param partial whether its plan has targets or only refreshes, so that its edits are not merged
     * @param observed whether its stack only observes
     * @param uninvited whether it was refused because its requester may not ask at all
     * @param awaitsUpdate whether the base branch is to be merged into its branch now
     * @param followUp whether other stacks of its pull request were applied and merged without it
     */
    public record Change(
            FlowPhase phase,
            Optional<WithdrawalReason> withdrawal,
            boolean partial,
            boolean observed,
            boolean uninvited,
            boolean awaitsUpdate,
            boolean draft,
            DraftMark mark,
            boolean followUp) {
        boolean isAppliedInFull() {
            return phase == FlowPhase.APPLIED && !partial;
        }

        boolean isWithdrawnFor(WithdrawalReason reason) {
            return withdrawal.equals(Optional.of(reason));
        }
    }

    /**
     * A pull request as the forge shows it.
     *
     * @param hasEdits whether its head has exactly the edits that were planned
     * @param inBase whether the base branch contains its head
     */
    public record Pull(
            long number,
            PullState state,
            Optional<String> mergeCommit,
            LazyFact<Boolean> hasEdits,
            LazyFact<Boolean> inBase) {}

    /**
     * The base branch.
     *
     * @param tracked whether Holdpoint opens changes for its unapplied commits
     * @param merge the commit with which it received the applied edits
     * @param mergeRecorded whether the ledger has that merge
     * @param unchanged whether the change edits no file
     * @param reviewFolder the change's folder of review files, if a person has merged it
     */
    public record Base(
            String name,
            boolean tracked,
            LazyFact<Optional<String>> merge,
            boolean mergeRecorded,
            LazyFact<Boolean> unchanged,
            LazyFact<Optional<String>> reviewFolder) {}

    /**
     * The other changes of the same pull request.
     *
     * @param newer whether newer changes were created from it; for a linked pull request, from its source
     */
    public record Others(LazyFact<Predecessor> predecessor, LazyFact<Revision> revision, LazyFact<Boolean> newer) {}

    /** Who has marked Holdpoint's pull request as a draft. */
    public enum DraftMark {
        NOBODY,
        HOLDPOINT,
        PERSON
    }

    /** The superseded change whose open pull request this one continues. */
    public enum Predecessor {
        NONE,
        /** It has failed or was partial, and a comment has planned its pull request again. */
        RETRIED,
        ENDING,
        ENDED
    }

    /** The revision that continues this change's pull request. */
    public enum Revision {
        NONE,
        QUEUED,
        STARTING,
        TOOK_OVER,
        /** It came during an apply that then failed or was partial, and so has a pull request of its own. */
        ELSEWHERE
    }
}
