package dev.holdpoint.core.flow.simulation;

import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.BallotView;
import dev.holdpoint.core.flow.FlowDecision;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.flow.RoundView;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.StopView;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.flow.pullrequest.PullState;
import dev.holdpoint.core.flow.simulation.Change.Pod;
import java.util.List;
import java.util.Optional;

/** Observes and performs for the attestor's flow, and plays the pods of a change. */
record AttestorModel(World world, Change change) {
    void reconcile() {
        Change.Round round = change.round;
        FlowDecision<AttestStep> decision = world.flows.attestor.apply(snapshot());
        AttestStep step = decision.step();
        change.awaitsUpdate = step instanceof AttestStep.NumberOrder
                && change.pull != null
                && world.forge.isKnownOutdated(change.pull.head);
        Optional<Hold> held = step instanceof AttestStep.NumberOrder || step instanceof AttestStep.PushIntent
                ? branchRules()
                : Optional.empty();
        if (change.phase == FlowPhase.AWAITING_APPROVAL || (!change.phase.isEnd() && round.pod != Pod.NONE)) {
            change.status = held.orElse(new Hold(decision.because(), decision.next(), decision.cause()));
        }
        if (held.isEmpty()) {
            world.step(change, step, () -> perform(step));
        }
    }

    private AttestSnapshot snapshot() {
        Change.Round round = change.round;
        boolean approved = round.plan != null
                && change.numberRecorded
                && change.pull.approvals.stream()
                        .anyMatch(it -> it.commit().plans().contains(round.plan.id()));
        int unrecorded = approved && !round.approvalRecorded ? 1 : 0;
        Optional<Long> order = Optional.of(round.order).filter(it -> it > 0);
        StopView stop = new StopView(Optional.empty(), false, World.fact(false));
        return switch (change.phase) {
            case NEW, PENDING, OPEN, PLANNING, REVIEWED, DRAFTED ->
                new AttestSnapshot.Early(change.phase, change.granted);
            case REFUSED -> new AttestSnapshot.Refused(change.granted, false);
            case AWAITING_APPROVAL, REJECTED ->
                counting(
                        new AttestSnapshot.Count(
                                unrecorded,
                                approved ? new BallotView.Granted(1) : new BallotView.Pending(0, 1),
                                new RoundView(List.of(), false, false, World.fact(Optional.empty()))),
                        order);
            case APPROVED ->
                order.isEmpty()
                        ? new AttestSnapshot.Unordered(change.endRecorded)
                        : new AttestSnapshot.Ordered(
                                order.get(),
                                StackMode.ENFORCE,
                                change.withdrawal.isPresent(),
                                unrecorded,
                                world.applyRun(change),
                                Optional.of("pod").filter(any -> round.named),
                                Optional.empty(),
                                Optional.empty(),
                                stop);
            case APPLYING ->
                new AttestSnapshot.Applying(order, change.endRecorded, change.granted, world.applyRun(change), stop);
            case APPLIED, FAILED, WITHDRAWN, SUPERSEDED, EXPIRED, MERGED ->
                new AttestSnapshot.Ended(
                        change.phase,
                        change.number,
                        order,
                        change.granted,
                        world.applyRun(change),
                        change.endRecorded,
                        change.partial || world.isMerged(change),
                        change.equals(world.state(change).unmerged));
        };
    }

    private AttestSnapshot counting(AttestSnapshot.Count count, Optional<Long> order) {
        AttestSnapshot.OpenRound round = new AttestSnapshot.OpenRound(change.phase, StackMode.ENFORCE, change.granted);
        Optional<String> stale = world.basis(change).stale();
        if (stale.isPresent()) {
            return new AttestSnapshot.Outdated(round, stale.get(), count);
        }
        return change.round.verified
                ? new AttestSnapshot.Rendered(
                        round, new PreviewCheck.Same(), count, order, World.fact(Optional.empty()))
                : new AttestSnapshot.Unrendered(round, new Run.NotStarted(1));
    }

    private Optional<Hold> branchRules() {
        MemoryForge.Pull pull = change.pull;
        if (pull == null || pull.state != PullState.OPEN || !change.isIn(pull.head)) {
            return Optional.of(new Hold(
                    "the pull request is not open with these edits", Actor.HOLDPOINT, WaitReason.BRANCH_RULES));
        }
        return change.awaitsUpdate
                ? Optional.of(new Hold("the branch is outdated", Actor.HOLDPOINT, WaitReason.BRANCH_RULES))
                : world.forge.unmetCheck(pull.head);
    }

    private Change perform(AttestStep step) {
        switch (step) {
            case AttestStep.StartRender start -> change.round.verified = true;
            case AttestStep.RecordVotes votes -> change.round.approvalRecorded = true;
            case AttestStep.NumberOrder order -> change.round.order = ++world.state(change).orders;
            case AttestStep.WriteGrant grant -> change.granted = true;
            case AttestStep.MarkApproved mark -> change.phase = FlowPhase.APPROVED;
            case AttestStep.PushIntent intent -> change.round.named = true;
            case AttestStep.DropGrant drop -> change.granted = false;
            case AttestStep.RemovePod remove -> change.round.pod = Pod.GONE;
            case AttestStep.FreeLock free -> world.state(change).lock = null;
            case AttestStep.MarkFailed failed -> change.phase = FlowPhase.FAILED;
            case AttestStep.RecordEnd end -> {
                change.endRecorded = true;
                // The flow assumes that a forge records its merge faster than the attestor pushes to the ledger.
                if (change.pull != null && change.pull.merging) {
                    world.forge.set(change.pull, PullState.MERGED);
                }
            }
            case AttestStep.ClearUnmerged clear -> world.state(change).unmerged = null;
            case AttestStep.Wait wait -> {}
            default -> throw new IllegalStateException("not simulated: " + step);
        }
        return change;
    }

    /** The apply pod makes the checks of its gate, apart from counting the approvals again. */
    void runPods() {
        Change.Round round = change.round;
        World.StackState state = world.state(change);
        if (round.planning && round.plan == null) {
            round.plan = new Change.Plan(world.forge.nextId(), state.serial);
        } else if ((round.pod == Pod.STARTED || round.pod == Pod.LOCKED)
                && world.faults
                && world.random.nextInt(25) == 0) {
            world.tell(change, "the apply pod is lost");
            round.pod = Pod.GONE;
        } else if (round.pod == Pod.STARTED
                && (change.withdrawal.isPresent() || world.basis(change).stale().isPresent())) {
            round.pod = Pod.FINISHED;
        } else if (round.pod == Pod.STARTED
                && round.named
                && change.granted
                && state.lock == null
                && state.unmerged == null) {
            world.checkApply(change);
            state.lock = change;
            state.serial++;
            round.claimed = true;
            round.pod = Pod.LOCKED;
            change.phase = FlowPhase.APPLYING;
        } else if (round.pod == Pod.LOCKED) {
            change.phase = world.faults && world.random.nextInt(8) == 0 ? FlowPhase.FAILED : FlowPhase.APPLIED;
            change.appliedAt = world.now;
            state.unmerged = change.phase == FlowPhase.APPLIED && !change.partial ? change : null;
            state.lock = null;
            round.pod = Pod.FINISHED;
        }
    }
}
