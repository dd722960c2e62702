package dev.holdpoint.core.flow;

import dev.holdpoint.core.flow.ControllerSnapshot.Planning;

/** What a step means for its change's entry in the {@link PlanQueue}. A change has a turn only while Holdpoint works on it. */
public enum QueueNeed {
    /** A new round joins the queue at its end. */
    JOIN,
    /** The change gets in line, with the priority that it had before. */
    ENTER,
    /** The change keeps its turn or its position. */
    KEEP,
    /** The change gives up its turn until its stack is free, and keeps its priority. */
    AFTER_APPLY,
    /** The change is planned, has ended, or waits for a person or another change. */
    LEAVE;

    public static QueueNeed of(ControllerSnapshot seen, Step step) {
        return switch (step) {
            case Step.BeginPlanning(var round) -> round > seen.change().round() ? JOIN : KEEP;
            case Step.JoinQueue join -> ENTER;
            case Step.Accept accept -> KEEP;
            case Step.AwaitTurn wait -> KEEP;
            case Step.BuildBranch build -> KEEP;
            case Step.PlanAndBuildBranch build -> KEEP;
            case Step.ReportPlan report -> KEEP;
            case Step.MarkOpen open -> KEEP;
            case Step.Unsplit unsplit -> KEEP;
            case Step.StartPlan start -> KEEP;
            case Step.StartRender start -> KEEP;
            case Step.PublishPreview publish -> KEEP;
            case Step.Wait wait -> seen instanceof Planning planning ? waiting(planning) : LEAVE;
            case Step.MarkAwaitingApproval mark -> LEAVE;
            case Step.MarkReviewed mark -> LEAVE;
            case Step.MarkDrafted mark -> LEAVE;
            case Step.Refuse refuse -> LEAVE;
            case Step.FollowMembers follow -> LEAVE;
            case Step.AwaitPermission wait -> LEAVE;
            case Step.AwaitLine wait -> LEAVE;
            case Step.AwaitGroup wait -> LEAVE;
            case Step.AwaitPullRequest wait -> LEAVE;
            case Step.StartApply apply -> LEAVE;
            case Step.RequestRequeue request -> LEAVE;
            case Step.RequeueApply requeue -> LEAVE;
            case Step.EndRequeue end -> LEAVE;
            case Step.Merge merge -> LEAVE;
            case Step.CleanUp clean -> LEAVE;
            case Step.End end -> LEAVE;
        };
    }

    /** Whether the round's pods have delivered. The change then only talks to Git and the forge, and its turn no longer counts. */
    public static boolean runsAreOver(ControllerSnapshot seen) {
        return seen instanceof Planning planning
                && planning.runs().plan() instanceof Run.Delivered
                && planning.runs().render() instanceof Run.Delivered;
    }

    private static QueueNeed waiting(Planning seen) {
        Run run = seen.runs().plan() instanceof Run.Delivered
                ? seen.runs().render()
                : seen.runs().plan();
        QueueNeed unstarted = seen.stackQueue() instanceof QueuePosition.Busy ? AFTER_APPLY : LEAVE;
        return switch (run) {
            case Run.Queued queued -> KEEP;
            case Run.Running running -> KEEP;
            case Run.Delivered delivered -> KEEP;
            case Run.NotStarted not -> unstarted;
            case Run.Vanished vanished -> unstarted;
            case Run.Rejected rejected -> LEAVE;
            case Run.Resting resting -> LEAVE;
            case Run.Stalled stalled -> LEAVE;
        };
    }
}
