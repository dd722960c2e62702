package dev.holdpoint.core.flow.pullrequest;

/** One effect of {@link PullRequestFlow}. */
public sealed interface PullRequestStep {
    /** The steps without arguments. */
    enum Action implements PullRequestStep {
        /** Push a branch and open its pull request. Denied if the branch has somebody else's pull request. */
        OPEN,
        /** Give the predecessor's pull request this change's title and description. */
        INHERIT,
        /** Withdraw the changes that retry the predecessor on its pull request. */
        END_RETRY,
        /** Write the pull request's number into the status. */
        RECORD_NUMBER,
        /** Give a branch of Holdpoint's own the change's edits. */
        PUSH_EDITS,
        /** Record that an author's pull request has shown the plans. Earlier approvals do not count. */
        RECORD_SHOWN,
        /** Bind reviews to the current plans with an empty commit, unless the head binds them already. */
        PUSH_PLAN_COMMIT,
        /** Merge the base branch into the pull request's branch. */
        UPDATE_BRANCH,
        /** Set the status that goes with the comment. */
        SET_STATUS,
        /** Turn the status green. */
        SET_APPLIED,
        REQUEST_REVIEWS,
        /** Reply to each "Request changes" that came after the apply pod was released. */
        ANSWER_LATE_REVIEWS,
        /** Say that the edits which a follow-up did not apply stay on the base branch, and how to revert them. */
        OFFER_REVERT,
        ANSWER_COMMANDS,
        /** Copy people's remarks into the status. */
        READ_FEEDBACK,
        /** Hand the base branch's unapplied commits to a new change. */
        PLAN_UNAPPLIED,
        /** Have an outdated plan made again, without waiting for the line of its stack. */
        PLAN_OUTDATED,
        /** Run the {@link IntakeFlow} for a split change. */
        PLAN_MEMBERS,
        /** Have the {@link IntakeFlow} examine the source pull request again. */
        RECHECK,
        /** Leave the source pull request, so that the change gets a linked one. */
        LINK,
        /** Point the source's comment to the linked pull request. */
        COMMENT_ON_SOURCE,
        SET_SOURCE_STATUS,
        CLOSE_SOURCE,
        /** Bring the comment to its final state. The label and the status are a newer change's. */
        FINISH_COMMENT,
        CLOSE
    }

    /** Write the comment, with a note that may be empty, and the label. */
    record Comment(String note) implements PullRequestStep {}

    /** Mark Holdpoint's own pull request as a draft, or as ready for review. */
    record SetDraft(boolean draft) implements PullRequestStep {}

    /** Withdraw the change. An earlier reason is kept. */
    record Withdraw(WithdrawalReason reason) implements PullRequestStep {}

    /** Withdraw the changes that are planned together with this one. */
    record WithdrawGroup(WithdrawalReason reason) implements PullRequestStep {}

    /** Report a merge by hand. */
    record RaiseAlarm(String text) implements PullRequestStep {}

    /** Answer the plan command. */
    record RejectPlan(CommandProblem problem) implements PullRequestStep {}

    /** Show a pull request as merged by a commit of the base branch. */
    record MarkMerged(long number, String commit) implements PullRequestStep {}

    /** Fail the reconcile with a problem that an administrator must solve. */
    record Stall(String why) implements Last {}

    /** The last step of a reconcile. */
    sealed interface Last extends PullRequestStep {}

    /** When to look again. An update of the change or of the pull request ends any wait. */
    enum Wait implements Last {
        AT_ONCE,
        SOON,
        LATER,
        IDLE
    }

    /** Record the final state. The change makes no further update to the pull request. */
    enum Release implements Last {
        AS_MERGED,
        AS_CLOSED,
        AS_DETACHED;

        static Release of(PullState state) {
            return switch (state) {
                case OPEN, RETARGETED -> AS_DETACHED;
                case MERGED -> AS_MERGED;
                case CLOSED, ABSENT -> AS_CLOSED;
            };
        }
    }
}
