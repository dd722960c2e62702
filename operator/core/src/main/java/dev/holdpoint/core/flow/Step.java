package dev.holdpoint.core.flow;

import java.util.List;

/** One effect of the controller. Every step is safe to repeat: a second attempt finds the first. */
public sealed interface Step {
    /** A step that does no more than say in the status what the change waits for. */
    sealed interface Waiting extends Step {}

    /** Write the first status. */
    record Accept() implements Step {}

    /** Push the branch with the edits. */
    record BuildBranch() implements Step {}

    /**
     * Start the first plan run on the commit with the edits, then push the branch while it runs. The run is left to {@link StartPlan} if
     * the commit needs permission or affects several stacks.
     */
    record PlanAndBuildBranch() implements Step {}

    /** Say in the status that the branch stands. */
    record MarkOpen() implements Step {}

    /** Begin planning this round. */
    record BeginPlanning(int round) implements Step {}

    /** Start the plan Job of this attempt. */
    record StartPlan(int attempt) implements Step {}

    /** Start the render Job of this attempt. */
    record StartRender(int attempt) implements Step {}

    /** Write the plan into the status, so that the pull request's comment shows it while the preview is pushed. */
    record ReportPlan() implements Step {}

    /** Push the signed preview commit. */
    record PublishPreview() implements Step {}

    /** Put the plan before the reviewers. */
    record MarkAwaitingApproval() implements Step {}

    /** Say in the status that the review is published as advice. */
    record MarkReviewed() implements Step {}

    /** Say in the status that the draft has its plan. */
    record MarkDrafted() implements Step {}

    /** Refuse, with findings that say what to do instead. */
    record Refuse(List<Objection> findings) implements Step {}

    /** Start the apply Job of the approved order. */
    record StartApply() implements Step {}

    /** Ask the attestor to release no pod of the apply Job. See {@link ApplyRun.Requeuing}. */
    record RequestRequeue() implements Step {}

    /** Remove the apply Job that the attestor has given up. The order stays, and gets another Job. */
    record RequeueApply() implements Step {}

    /** Let the attestor release the pod of the next Job. */
    record EndRequeue() implements Step {}

    /** Merge the edits to the base branch. */
    record Merge() implements Step {}

    /** Delete branch and tags of a change that has ended and is in the ledger. */
    record CleanUp() implements Step {}

    /** End it without anything applied. */
    record End(FlowPhase stage) implements Step {}

    /** List the member changes of a split change in its status. */
    record FollowMembers() implements Waiting {}

    /** Withdraw the member changes, because the edits no longer affect several stacks. */
    record Unsplit() implements Step {}

    /** List the capabilities that a person must allow before the plan. */
    record AwaitPermission() implements Waiting {}

    /** Take a place in the plan queue. */
    record JoinQueue() implements Step {}

    /** Wait for a turn in the plan queue. */
    record AwaitTurn() implements Waiting {}

    /** Leave an outdated plan as it is while approved changes of the stack are applied. */
    record AwaitLine() implements Waiting {}

    /** Wait for an update of the pull request. */
    record AwaitPullRequest() implements Waiting {}

    /** Wait for the applies of the group's other stacks. */
    record AwaitGroup() implements Waiting {}

    /** Nothing to do in this pass but to say what it waits for. */
    record Wait() implements Waiting {}
}
