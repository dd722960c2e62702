package dev.holdpoint.core.flow.pullrequest;

/** One effect of {@link IntakeFlow}. */
public sealed interface IntakeStep {
    /** The steps without arguments. */
    enum Action implements IntakeStep {
        /** Say how to add, move or retire stacks, if root modules are added or removed. */
        COMMENT_ON_ROOTS,
        ANSWER_COMMANDS,
        /** Name the applied edits that are taken back, and the commands that lead to the plan of their removal. */
        EXPLAIN_TAKEN_BACK,
        /** Ask the settings signers for the reviews that the base branch requires. */
        REQUEST_REVIEWS,
        UPDATE_BRANCH,
        MERGE,
        DELETE_BRANCH,
        /** Create the changes of a group that an interruption left out. */
        COMPLETE_GROUP,
        /** Hand the drafts among the newest changes to reviewers. */
        MARK_READY,
        /** Give the head the final status of the newest changes, which a commit such as a merge of the base branch lacks. */
        REPEAT_STATUS
    }

    /** Create one change for each stack, with the plan command's options or without, and end the earlier ones. */
    record CreateChanges(boolean byCommand) implements IntakeStep {}

    /** Withdraw those of the newest changes whose apply has not started. */
    record Withdraw(WithdrawalReason reason) implements IntakeStep {}

    /** Answer the plan command. */
    record RejectPlan(CommandProblem problem) implements IntakeStep {}

    /** Say why the pull request cannot be planned. */
    record Explain(String why) implements IntakeStep {}

    /** Say how an approver allows the commit. */
    record AskPermission(String stack) implements IntakeStep {}

    /** Set the status of the head. */
    record SetStatus(Status status, String description) implements IntakeStep {}

    /** Wait for the next update of the pull request, or the end of one of its changes. */
    record Done() implements Last {}

    /** Examine it again soon, because a forge reports no update when a check ends. */
    record Again() implements Last {}

    /** Ends an examination. */
    sealed interface Last extends IntakeStep {}

    /**
     * Say what the settings change, and who merges them.
     *
     * @param obstacle why the forge has refused the merge; may be empty
     */
    record ShowSettings(boolean automatic, String obstacle) implements IntakeStep {}

    /** The state of a commit status. */
    enum Status {
        PENDING,
        SUCCESS,
        FAILURE
    }
}
