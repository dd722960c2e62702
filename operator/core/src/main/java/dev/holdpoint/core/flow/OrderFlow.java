package dev.holdpoint.core.flow;

import static dev.holdpoint.core.flow.AttestFlow.decision;
import static dev.holdpoint.core.flow.AttestFlow.waits;

import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.flow.AttestSnapshot.Applying;
import dev.holdpoint.core.flow.AttestSnapshot.Ordered;
import dev.holdpoint.core.flow.AttestStep.MarkFailed.Done;
import java.util.Optional;

/** The attestor's steps for a numbered order, from naming its pod until its lock is released. */
final class OrderFlow {
    static final String REQUEUED = "approved; the apply is queued again";

    private OrderFlow() {}

    static FlowDecision<AttestStep> unordered(AttestSnapshot.Unordered seen) {
        return seen.endRecorded()
                ? orderLost()
                : decision(
                        new AttestStep.Alarm("the change is Approved, but the ledger has no apply order for it"),
                        "alarm: Approved without an order in the ledger",
                        Actor.PLATFORM);
    }

    static FlowDecision<AttestStep> ordered(Ordered seen) {
        if (seen.unrecorded() > 0) {
            return decision(
                    new AttestStep.RecordVotes(),
                    "recording approvals and rejections that arrived after the approval",
                    Actor.HOLDPOINT);
        }
        return orStop(seen.stop(), seen.apply(), unstartedStop(seen).orElseGet(() -> beforeLock(seen)));
    }

    private static FlowDecision<AttestStep> orStop(StopView stop, ApplyRun apply, FlowDecision<AttestStep> otherwise) {
        // A hold can keep the pod from being named for long.
        boolean idle =
                (otherwise.step() instanceof AttestStep.Wait || otherwise.step() instanceof AttestStep.PushIntent)
                        && !(apply instanceof ApplyRun.Leaving);
        return stopStep(stop, idle).orElse(otherwise);
    }

    /** A stop is reported before anything else. A request is looked for only if the attestor is {@code idle}. */
    static Optional<FlowDecision<AttestStep>> stopStep(StopView stop, boolean idle) {
        if (stop.recorded().isPresent() && !stop.reported()) {
            return Optional.of(decision(
                    new AttestStep.MarkStopping(), stop.recorded().get().words(), Actor.HOLDPOINT));
        }
        return idle && stop.requested().get()
                ? Optional.of(
                        decision(new AttestStep.RecordStop(), "recording a request to stop the apply", Actor.HOLDPOINT))
                : Optional.empty();
    }

    /** A pod that is already running finds the stop in the ledger before it starts its engine. */
    private static Optional<FlowDecision<AttestStep>> unstartedStop(Ordered seen) {
        return seen.stop().recorded().flatMap(stop -> {
            if (seen.apply() instanceof ApplyRun.Starting starting
                    && !starting.podUid().isEmpty()) {
                return Optional.of(decision(
                        new AttestStep.RemoveUnstartedPod(starting.podUid()),
                        stop.words() + "; its pod is removed",
                        Actor.HOLDPOINT));
            }
            boolean noPod = seen.apply() instanceof ApplyRun.NotStarted || seen.apply() instanceof ApplyRun.Starting;
            return noPod ? Optional.of(nothingDone(stop.words())) : Optional.empty();
        });
    }

    private static FlowDecision<AttestStep> beforeLock(Ordered seen) {
        boolean waiting = seen.apply() instanceof ApplyRun.Starting
                || seen.apply() instanceof ApplyRun.Started
                || seen.apply() instanceof ApplyRun.Idle;
        if (waiting && seen.mode() == StackMode.OBSERVE) {
            return waits(AttestFlow.OBSERVES, Actor.HOLDPOINT);
        }
        if (waiting && seen.heldBack().isPresent()) {
            return seen.heldBack().get().decision(new AttestStep.Wait());
        }
        return switch (seen.apply()) {
            case ApplyRun.Unreachable unreachable -> unreachable(unreachable);
            case ApplyRun.NotStarted not -> waits("approved; waiting for the apply run", Actor.HOLDPOINT);
            case ApplyRun.Starting starting -> starting(seen, starting);
            case ApplyRun.Requeuing(var stage) ->
                stage == ApplyRun.Requeuing.Stage.REQUESTED
                        ? decision(new AttestStep.ConfirmRequeue(), REQUEUED, Actor.HOLDPOINT)
                        : waits(REQUEUED, Actor.HOLDPOINT);
            case ApplyRun.Stuck stuck -> stuck(stuck);
            case ApplyRun.Started started -> intent(seen, started.podUid());
            case ApplyRun.Idle idle -> idle(seen, idle);
            case ApplyRun.Overdue overdue -> overdue(overdue);
            case ApplyRun.Finished finished -> remove(finished);
            case ApplyRun.Leaving leaving -> leaving(leaving);
            case ApplyRun.Gone gone -> unapplied(seen, gone);
        };
    }

    /** It never stood in Applying. What was taken back and never claimed is withdrawn, which the controller says. */
    private static FlowDecision<AttestStep> unapplied(Ordered seen, ApplyRun.Gone gone) {
        return switch (gone.claim()) {
            case HELD -> free(gone);
            case ENDED -> nothingDone("the apply run took the lock and ended before its engine was started");
            case FORGOTTEN -> {
                String why =
                        "its Job is gone before its end was seen, as after a backup of the cluster was put back: whether it was"
                                + " applied is not known";
                yield decision(
                        new AttestStep.MarkFailed(
                                Done.UNKNOWN,
                                why
                                        + "; compare what exists with the state before anything else is planned, and put a newer StackState"
                                        + " back if there is one"),
                        why,
                        Actor.PLATFORM);
            }
            case NONE ->
                seen.withdrawn()
                        ? waits("withdrawn; the apply run ended before it took the lock", Actor.HOLDPOINT)
                        : nothingDone(seen.stop()
                                .recorded()
                                .map(StopView.Stop::words)
                                .or(seen::rejected)
                                .orElse("the apply run ended before it took the lock"));
        };
    }

    private static FlowDecision<AttestStep> nothingDone(String how) {
        String why = how + "; nothing was applied";
        return decision(new AttestStep.MarkFailed(Done.NOTHING, why), why, Actor.REQUESTER);
    }

    private static FlowDecision<AttestStep> starting(Ordered seen, ApplyRun.Starting starting) {
        if (starting.hasNode() && seen.intent().isEmpty()) {
            return intent(seen, starting.podUid());
        }
        if (seen.withdrawn() && !starting.hasNode() && !starting.why().isEmpty()) {
            return starting.podUid().isEmpty()
                    ? nothingDone("withdrawn while it waited for its pod")
                    : decision(
                            new AttestStep.RemoveUnstartedPod(starting.podUid()),
                            "withdrawn; its pod is removed",
                            Actor.HOLDPOINT);
        }
        String queued = "approved, and queued: the apply pod waits for room in the cluster";
        String unstarted = "the apply pod cannot start yet: " + starting.why() + "; given up at " + starting.until();
        return switch (starting.placement()) {
            case NO_ROOM -> waits(queued, Actor.HOLDPOINT).on(WaitReason.CAPACITY);
            case LONG_WITHOUT_ROOM ->
                waits(queued + ": " + starting.why(), Actor.PLATFORM)
                        .with(RunObstacle.POD_PENDING)
                        .on(WaitReason.CAPACITY);
            case DENIED ->
                waits(unstarted, Actor.PLATFORM).on(WaitReason.APPLY_POD).with(RunObstacle.POD_DENIED);
            case ON_NODE, NO_NODE ->
                starting.why().isEmpty()
                        ? waits("starting the apply pod", Actor.HOLDPOINT)
                        : waits(unstarted, Actor.PLATFORM)
                                .on(WaitReason.APPLY_POD)
                                .with(RunObstacle.POD_PENDING);
        };
    }

    /** Until its pod is gone it could start after all; where there never was one, none has a right to claim. */
    static FlowDecision<AttestStep> stuck(ApplyRun.Stuck stuck) {
        String why = "the apply pod did not start in time" + (stuck.why().isEmpty() ? "" : ": " + stuck.why());
        return stuck.podUid().isEmpty()
                ? decision(
                        new AttestStep.MarkFailed(
                                Done.NOTHING, why + "; nothing was applied; when pods start again, plan it again"),
                        why,
                        Actor.PLATFORM)
                : decision(new AttestStep.RemoveUnstartedPod(stuck.podUid()), why + "; it is removed", Actor.PLATFORM);
    }

    /** It may take the lock at any moment, so it is not touched. */
    private static FlowDecision<AttestStep> idle(Ordered seen, ApplyRun.Idle idle) {
        if (seen.intent().isEmpty()) {
            return intent(seen, idle.podUid());
        }
        return waits(
                        "the apply pod was made at " + idle.since() + " and has not taken the lock; look at the pod "
                                + idle.podUid()
                                + " in holdpoint-runs-apply, whose sidecar logs the cause",
                        Actor.PLATFORM)
                .with(RunObstacle.OVERDUE)
                .on(WaitReason.APPLY_POD);
    }

    private static FlowDecision<AttestStep> unreachable(ApplyRun.Unreachable run) {
        return waits("the apply pod has the state lock, and " + run.why(), Actor.PLATFORM)
                .with(RunObstacle.NODE_LOST)
                .on(WaitReason.APPLY_POD);
    }

    private static FlowDecision<AttestStep> leaving(ApplyRun.Leaving leaving) {
        if (leaving.lost().isPresent()) {
            return waits(
                            "the apply pod was lost: " + leaving.lost().get() + ". The stack stays locked until "
                                    + leaving.until() + ", when the pod's cloud credentials have expired",
                            Actor.PLATFORM)
                    .with(RunObstacle.POD_LOST)
                    .on(WaitReason.APPLY_POD);
        }
        return waits(
                "the apply pod is gone; its credentials lapse at " + leaving.until()
                        + ", and the result is recorded then",
                Actor.HOLDPOINT);
    }

    private static FlowDecision<AttestStep> overdue(ApplyRun.Overdue overdue) {
        return waits(
                        "the apply run holds the lock since " + overdue.since() + ", longer than the "
                                + overdue.limitSeconds() + " s that an apply of this stack may take",
                        Actor.PLATFORM)
                .with(RunObstacle.OVERDUE)
                .on(WaitReason.APPLY_POD);
    }

    private static FlowDecision<AttestStep> intent(Ordered seen, String podUid) {
        long order = seen.order();
        if (podUid.isEmpty()) {
            return waits("waiting for the apply pod", Actor.HOLDPOINT);
        }
        if (seen.intent().isEmpty()) {
            return decision(
                    new AttestStep.PushIntent(order, podUid), "recording the apply pod in the ledger", Actor.HOLDPOINT);
        }
        if (!seen.intent().get().equals(podUid)) {
            return decision(
                    new AttestStep.MarkFailed(
                            Done.UNKNOWN, "order " + order + " was given to another pod; it is never applied twice"),
                    "order " + order + " was given to another pod",
                    Actor.REQUESTER);
        }
        return waits("the apply run is about to take the lock", Actor.HOLDPOINT);
    }

    static FlowDecision<AttestStep> remove(ApplyRun.Finished finished) {
        return decision(
                new AttestStep.RemovePod(finished.podUid()),
                "the apply run ended; deleting its pod to revoke its token",
                Actor.HOLDPOINT);
    }

    static FlowDecision<AttestStep> applying(Applying seen) {
        return seen.order().isEmpty() && seen.endRecorded()
                ? orderLost()
                : orStop(seen.stop(), seen.apply(), underLock(seen));
    }

    private static FlowDecision<AttestStep> orderLost() {
        String why = "the ledger has ended this change, and no longer has its order";
        return decision(
                new AttestStep.MarkFailed(Done.UNKNOWN, why + "; the next plan shows what is left to apply"),
                why,
                Actor.REQUESTER);
    }

    private static FlowDecision<AttestStep> underLock(Applying seen) {
        return switch (seen.apply()) {
            case ApplyRun.Unreachable unreachable -> unreachable(unreachable);
            case ApplyRun.Finished finished -> remove(finished);
            case ApplyRun.Gone gone ->
                gone.holdsLock()
                        ? free(gone)
                        : decision(
                                new AttestStep.MarkFailed(
                                        Done.UNKNOWN,
                                        "the apply pod was lost and wrote no outcome. The state has what it stored until then;"
                                                + " compare that with your infrastructure before you plan again"),
                                "the apply run ended without an outcome",
                                Actor.REQUESTER);
            case ApplyRun.Leaving leaving -> leaving(leaving);
            case ApplyRun.Overdue overdue -> granted(seen, overdue(overdue));
            case ApplyRun.Started started ->
                granted(
                        seen,
                        waits(
                                "the apply run holds the lock"
                                        + started.since()
                                                .map(since -> " since " + since)
                                                .orElse(""),
                                Actor.HOLDPOINT));
            case ApplyRun.NotStarted not -> granted(seen, waits("the apply run holds the lock", Actor.HOLDPOINT));
            case ApplyRun.Starting starting -> granted(seen, waits("the apply run holds the lock", Actor.HOLDPOINT));
            case ApplyRun.Requeuing requeuing -> granted(seen, waits("the apply run holds the lock", Actor.HOLDPOINT));
            case ApplyRun.Idle idle -> granted(seen, waits("the apply run holds the lock", Actor.HOLDPOINT));
            case ApplyRun.Stuck stuck -> granted(seen, waits("the apply run holds the lock", Actor.HOLDPOINT));
        };
    }

    private static FlowDecision<AttestStep> granted(Applying seen, FlowDecision<AttestStep> otherwise) {
        return seen.granted()
                ? decision(new AttestStep.DropGrant(), "applying: state lock acquired", Actor.HOLDPOINT)
                : seen.stop().recorded().map(OrderFlow::stopping).orElse(otherwise);
    }

    private static FlowDecision<AttestStep> stopping(StopView.Stop stop) {
        return stop.kill()
                ? waits(stop.words(), Actor.HOLDPOINT)
                : waits(
                                stop.words()
                                        + "; the engine starts nothing new, ends its current operations and stores the state",
                                Actor.HOLDPOINT)
                        .with(RunObstacle.STOPPING)
                        .on(WaitReason.APPLY_POD);
    }

    static FlowDecision<AttestStep> free(ApplyRun.Gone gone) {
        return decision(
                new AttestStep.FreeLock(gone.podUid()),
                "the apply pod is gone and its credentials have lapsed; the lock is freed",
                Actor.HOLDPOINT);
    }
}
