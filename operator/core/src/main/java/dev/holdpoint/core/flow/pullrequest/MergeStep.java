package dev.holdpoint.core.flow.pullrequest;

import dev.holdpoint.core.flow.Hold;
import java.time.Duration;

/** One effect of {@link MergeFlow}. */
public sealed interface MergeStep {
    /** The steps without arguments. */
    enum Action implements MergeStep {
        /** Keep the change commits on a ref. A squash or a rebase leaves them out of the base branch, and they are the stacks' baselines. */
        KEEP_COMMITS,
        /** Merge the base branch into the pull request's branch. */
        UPDATE_BRANCH,
        /** Ask the forge to merge the head. */
        MERGE,
        /** Push a merge of the applied edits alone to the base branch. */
        PUSH,
        /** Replace the extra pull request's branch with one commit that has the applied edits alone. */
        PUSH_EXTRA,
        OPEN_EXTRA,
        /** Ask the plan's approvers for the reviews that the base branch requires. */
        REQUEST_REVIEWS
    }

    /** Turn the head's status green. */
    record SetGreen(String description) implements MergeStep {}

    /** Take a step on the extra pull request instead of the change's own. */
    record OnExtra(MergeStep step) implements MergeStep {}

    /** The last step of a reconcile. */
    sealed interface Last extends MergeStep {}

    /** Read the base branch again at once. */
    record Done() implements Last {}

    /** Say who must act, and look again after the delay. */
    record Wait(Hold hold, Duration delay) implements Last {}
}
