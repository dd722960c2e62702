package dev.holdpoint.attestor;

import dev.holdpoint.attestor.AttestorObservation.InContext;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StateView;
import java.time.Duration;

/** Chooses the delay until the attestor's next reconcile of a change. */
final class RequeueDelay {

    private RequeueDelay() {}

    static Duration after(AttestorObservation seen, AttestStep step, Outcome outcome) {
        if (outcome.trouble().isPresent()) {
            return RequeueIntervals.AGAIN;
        }
        if (step instanceof AttestStep.AwaitLine) {
            return RequeueIntervals.BEHIND;
        }
        if (!(step instanceof AttestStep.Wait)) {
            // A pod on a node that died goes when the node does, however often it is asked.
            boolean waits = step instanceof AttestStep.RemovePod || step instanceof AttestStep.RemoveUnstartedPod;
            return step instanceof AttestStep.StartRender
                    ? RequeueIntervals.RUNNING
                    : waits ? RequeueIntervals.QUEUED : RequeueIntervals.AT_ONCE;
        }
        if (ChangeGroup.isMember(seen.change()) && waitsForGroup(seen.snapshot())) {
            return RequeueIntervals.IN_GROUP;
        }
        return switch (seen.snapshot()) {
            case AttestSnapshot.Early early -> RequeueIntervals.IDLE;
            case AttestSnapshot.Unverified unverified -> unverified(unverified.phase());
            case AttestSnapshot.Refused refused -> RequeueIntervals.IDLE;
            case AttestSnapshot.Unrendered unrendered ->
                unrendered.render() instanceof Run.Resting ? RequeueIntervals.IDLE : RequeueIntervals.RUNNING;
            case AttestSnapshot.Counting counting -> RequeueIntervals.IDLE;
            case AttestSnapshot.Unordered unordered -> RequeueIntervals.RUNNING;
            case AttestSnapshot.Ordered ordered -> RequeueIntervals.RUNNING;
            case AttestSnapshot.Applying applying -> RequeueIntervals.RUNNING;
            case AttestSnapshot.Ended ended ->
                isOver(ended, seen.as(InContext.class).context()) ? RequeueIntervals.OVER : RequeueIntervals.QUEUED;
        };
    }

    private static Duration unverified(FlowPhase phase) {
        if (phase == FlowPhase.REFUSED) {
            return RequeueIntervals.IDLE;
        }
        return phase.isEnd() ? RequeueIntervals.QUEUED : RequeueIntervals.RUNNING;
    }

    private static boolean waitsForGroup(AttestSnapshot seen) {
        return switch (seen) {
            case AttestSnapshot.Ordered ordered -> ordered.apply() instanceof ApplyRun.NotStarted;
            case AttestSnapshot.Ended ended ->
                ended.phase() == FlowPhase.APPLIED
                        && !ended.mergedSeen()
                        && !(ended.apply() instanceof ApplyRun.Started);
            case AttestSnapshot other -> other.phase() == FlowPhase.APPROVED || other.phase() == FlowPhase.APPLIED;
        };
    }

    /**
     * Whether nothing is left to do. A run writes its end first and releases the lock after it. If it dies in between, only
     * this change's reconciles free its stack.
     */
    private static boolean isOver(AttestSnapshot.Ended seen, ChangeContext context) {
        return seen.recorded()
                && !new StateView(context.state()).waitsFor(context.change())
                && switch (seen.apply()) {
                    case ApplyRun.NotStarted not -> true;
                    case ApplyRun.Leaving leaving -> true;
                    case ApplyRun.Gone gone -> true;
                    case ApplyRun.Starting starting -> false;
                    case ApplyRun.Requeuing requeuing -> false;
                    case ApplyRun.Stuck stuck -> false;
                    case ApplyRun.Started started -> false;
                    case ApplyRun.Idle idle -> false;
                    case ApplyRun.Overdue overdue -> false;
                    case ApplyRun.Unreachable unreachable -> false;
                    case ApplyRun.Finished finished -> false;
                };
    }
}
