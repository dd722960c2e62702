package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.GroupStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.AttestFlow;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.BallotView;
import dev.holdpoint.core.flow.FlowDecision;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Look;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.StatusOwner;
import dev.holdpoint.reconcile.StatusWriter;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.review.derive.SettingsInForce;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The attestor's reconciler. It trusts nothing that the controller wrote, and neither plans nor applies. */
final class AttestRole implements Role {
    private final AttestObserver observer;
    private final AttestPerformer performer;
    private final StatusWriter reporter;
    private final LedgerWriter ledger;
    private final LinePlaces line;
    private final Clock clock;

    AttestRole(
            LedgerWriter.Parts parts, AttestPerformer performer, StatusWriter reporter, LinePlaces line, Clock clock) {

        this.line = line;
        this.observer = parts.observer();
        this.performer = performer;
        this.reporter = reporter;
        this.ledger = new LedgerWriter(parts, this, this::conclude);
        this.clock = clock;
    }

    @Override
    public String name() {
        return RunRoles.ATTESTOR;
    }

    /** The ledger's writer observes afresh, and takes a step only if it is due then. */
    @Override
    public Look look(InfrastructureChange change) {
        if (ledger.defers(change)) {
            return Look.waits(RequeueIntervals.IDLE);
        }
        AttestorObservation seen = observer.observe(change);
        if (seen.plan().isEmpty()
                && seen.context().isPresent()
                && change.getStatus().phase != Phase.Refused
                && change.getStatus().plan != null) {
            // The plan may be on its way to the informer, whose event wakes nobody.
            return Look.AFRESH;
        }
        FlowDecision<AttestStep> decision = AttestFlow.decide(seen.snapshot());
        if (decision.step() instanceof AttestStep.Append append && !ledger.foundNothingDue(change)) {
            return Look.waits(ledger.submit(seen, append));
        }
        if (!(decision.step() instanceof AttestStep.Waiting step)) {
            return Look.AFRESH;
        }
        Duration delay = again(seen, step, Outcome.DONE);
        return ownsStatus(seen)
                ? reporter.waits(change, hold(seen, decision, Outcome.DONE), edit(seen, decision, Outcome.DONE), delay)
                : Look.waits(delay);
    }

    @Override
    public Duration reconcile(InfrastructureChange change) {
        return ledger.defers(change) ? RequeueIntervals.IDLE : Changes.listingOnce(() -> step(change));
    }

    private Duration step(InfrastructureChange change) {
        AttestorObservation seen = observer.observe(change);
        FlowDecision<AttestStep> decision = AttestFlow.decide(seen.snapshot());
        return decision.step() instanceof AttestStep.Append append
                ? ledger.submit(seen, append)
                : conclude(seen, decision, performer.perform(decision.step(), seen));
    }

    private Duration conclude(AttestorObservation seen, FlowDecision<AttestStep> decision, Outcome outcome) {
        if (report(seen.change(), seen, decision, outcome)) {
            // A role's own write starts no reconcile, and only a reconcile wakes the others in line.
            return RequeueIntervals.AT_ONCE;
        }
        return outcome.until()
                .map(end -> RequeueIntervals.until(end, clock.instant()))
                .orElseGet(() -> again(seen, decision.step(), outcome));
    }

    /** Returns whether the change's place in the line has changed. */
    private boolean report(
            InfrastructureChange change, AttestorObservation seen, FlowDecision<AttestStep> decision, Outcome outcome) {
        if (outcome.isAlarm()) {
            // Whoever speaks of the change: the status may belong to the role that the alarm is about.
            reporter.alarm(change, outcome.trouble().orElseThrow());
        }
        if (outcome.edit().isEmpty() && !ownsStatus(seen)) {
            outcome.trouble().filter(trouble -> !outcome.isAlarm()).ifPresent(why -> cannotGoOn(change, why));
            return false;
        }
        AtomicBoolean moved = new AtomicBoolean();
        reporter.report(
                change,
                hold(seen, decision, outcome),
                edit(seen, decision, outcome)
                        .andThen(status -> moved.set(!place(change.getStatus()).equals(place(status)))));
        return moved.get();
    }

    private static boolean ownsStatus(AttestorObservation seen) {
        return StatusOwner.of(seen.snapshot().stage(), seen.snapshot().apply()) == StatusOwner.ATTESTOR;
    }

    private static Hold hold(AttestorObservation seen, FlowDecision<AttestStep> decision, Outcome outcome) {
        Hold hold = outcome.after(decision);
        return new Hold(
                hold.because()
                        + shortfall(seen)
                        + VoteReport.notKept(seen)
                        + RejectionReport.ofOtherRounds(seen)
                        + evaluation(seen),
                hold.next(),
                hold.cause());
    }

    private Consumer<ChangeStatus> edit(AttestorObservation seen, FlowDecision<AttestStep> decision, Outcome outcome) {
        return status -> {
            votes(status, seen);
            line.write(
                    status,
                    seen,
                    decision.step(),
                    outcome,
                    outcome.after(decision).next());
            performer.reportHolds(seen, status);
            status.group = group(seen, outcome).orElse(null);
            status.obstacle = decision.obstacle().map(Phases::obstacle).orElse(null);
            outcome.edit().ifPresent(edit -> edit.accept(status));
        };
    }

    private static List<Object> place(ChangeStatus status) {
        return status.line == null
                ? List.of()
                : Arrays.asList(status.line.since, status.line.yieldsAt, status.group != null);
    }

    /** The value of {@code status.group}; empty unless the round has its approvals and is first in line. */
    private static Optional<GroupStatus> group(AttestorObservation seen, Outcome outcome) {
        AttestSnapshot now = seen.snapshot();
        if (!ChangeGroup.isMember(seen.change())
                || now.stage() != FlowPhase.AWAITING_APPROVAL
                || !(now.ballot() instanceof BallotView.Granted)
                || !(now.derived() instanceof PreviewCheck.Same)
                || now.basis().stale().isPresent()
                || (now.order().isEmpty() && now.others().ahead().get().isPresent())) {
            return Optional.empty();
        }
        GroupStatus status = new GroupStatus();
        status.approvedRound = now.round();
        status.delayed = (outcome.trouble().isPresent() || now.heldBack().isPresent()) ? true : null;
        return Optional.of(status);
    }

    /** "2 of 2" may still lack a signed tag or a hardware key. */
    private static String shortfall(AttestorObservation seen) {
        if (!(seen.votes().map(it -> it.votes().ballot()).orElse(null) instanceof Ballot.Pending pending)
                || seen.snapshot().stage() != FlowPhase.AWAITING_APPROVAL
                || seen.snapshot().unrecorded() > 0
                || seen.snapshot().basis().stale().isPresent()) {
            return "";
        }
        Optional<SettingsInForce> withReviews = seen.context()
                .map(ChangeContext::settings)
                .filter(it -> it.stack().getSpec().forgeReviews == ForgeReviews.Count);
        if (withReviews.filter(it -> !it.hasForge()).isPresent()) {
            return "; the stack counts forge reviews, but its ChangeRepository has no spec.forge, so only signed tags count";
        }
        boolean enoughPeople =
                seen.snapshot().ballot() instanceof BallotView.Pending count && count.counted() >= count.required();
        return withReviews.isPresent() || (enoughPeople && !pending.missing().isEmpty())
                ? "; missing: " + String.join(", ", pending.missing())
                : "";
    }

    /** Nobody shall take what one person tries out for what two must sign. */
    private static String evaluation(AttestorObservation seen) {
        boolean one = seen.context()
                .filter(context -> context.settings().roster().isEvaluation())
                .isPresent();
        return one ? " (profile: evaluation)" : "";
    }

    private static void votes(ChangeStatus status, AttestorObservation seen) {
        if (seen.snapshot().stage() == FlowPhase.AWAITING_APPROVAL
                || seen.snapshot().stage() == FlowPhase.REJECTED) {
            VoteReport.write(status, seen);
        }
    }

    /** When to look at it again, after what was seen and done. */
    static Duration again(AttestorObservation all, AttestStep step, Outcome outcome) {
        AttestSnapshot seen = all.snapshot();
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
        if (ChangeGroup.isMember(all.change()) && waitsForGroup(seen)) {
            return RequeueIntervals.IN_GROUP;
        }
        return switch (seen.stage()) {
            case AWAITING_APPROVAL, REJECTED ->
                seen.basis().stale().isEmpty()
                                && seen.derived() instanceof PreviewCheck.None
                                && !(seen.render() instanceof Run.Resting)
                        ? RequeueIntervals.RUNNING
                        : RequeueIntervals.IDLE;
            case APPROVED, APPLYING -> RequeueIntervals.RUNNING;
            case APPLIED, FAILED, WITHDRAWN, SUPERSEDED, EXPIRED, MERGED ->
                isOver(all) ? RequeueIntervals.OVER : RequeueIntervals.QUEUED;
            case NEW, PENDING, OPEN, PLANNING, REFUSED, REVIEWED, DRAFTED -> RequeueIntervals.IDLE;
        };
    }

    private static boolean waitsForGroup(AttestSnapshot seen) {
        return seen.stage() == FlowPhase.APPROVED
                ? seen.apply() instanceof ApplyRun.NotStarted
                : seen.stage() == FlowPhase.APPLIED
                        && !seen.mergedSeen()
                        && !(seen.apply() instanceof ApplyRun.Started);
    }

    /**
     * Whether nothing is left to do. A run writes its end first and gives the lock back after it: when it dies in between,
     * only this change's passes free its stack.
     */
    private static boolean isOver(AttestorObservation all) {
        AttestSnapshot seen = all.snapshot();
        boolean waited = all.context()
                .map(context -> new StateView(context.state()).waitsFor(context.change()))
                .orElse(true);
        return seen.endRecorded()
                && !waited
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

    /**
     * The status is the controller's then, and says that the attestor is awaited; a stack with an end that is not in the
     * ledger waits for it as well, so somebody has to be told.
     */
    private void cannotGoOn(InfrastructureChange change, String why) {
        reporter.alarm(change, "the attestor cannot process this change: " + why);
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        FlowPhase stage = Phases.stage(change.getStatus() == null ? null : change.getStatus().phase);
        if (StatusOwner.ofTrouble(stage) == StatusOwner.ATTESTOR) {
            reporter.trouble(change, why, administrator);
        } else if (administrator) {
            cannotGoOn(change, why);
        }
    }
}
