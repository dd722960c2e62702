package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.GroupStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.attestor.AttestorObservation.Counted;
import dev.holdpoint.attestor.AttestorObservation.InContext;
import dev.holdpoint.attestor.AttestorObservation.Ordered;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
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
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Look;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.RoleLookups;
import dev.holdpoint.reconcile.StatusOwner;
import dev.holdpoint.reconcile.StatusWriter;
import dev.holdpoint.reconcile.context.ChangeGroup;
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
    private final RoleLookups lookups;
    private final AttestObserver observer;
    private final AttestPerformer performer;
    private final StatusWriter reporter;
    private final LedgerWriter ledger;
    private final LinePlaces line;
    private final Clock clock;

    AttestRole(
            LedgerWriter.Parts parts, AttestPerformer performer, StatusWriter reporter, LinePlaces line, Clock clock) {

        this.line = line;
        this.lookups = parts.role().lookups();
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
        AttestorObservation seen = observer.observe(change, lookups.cached());
        if (seen instanceof AttestorObservation.WithoutPlan
                && change.getStatus().phase != Phase.Refused
                && change.getStatus().plan != null) {
            // The plan may be on its way to the informer, whose event wakes nobody.
            return Look.AFRESH;
        }
        FlowDecision<AttestStep> decision = AttestFlow.decide(seen.snapshot());
        if (decision.step() instanceof AttestStep.Append append && !ledger.foundNothingDue(change)) {
            return Look.waits(ledger.submit(seen.as(InContext.class), append));
        }
        if (!(decision.step() instanceof AttestStep.Waiting step)) {
            return Look.AFRESH;
        }
        Duration delay = RequeueDelay.after(seen, step, Outcome.DONE);
        return ownsStatus(seen)
                ? reporter.waits(change, hold(seen, decision, Outcome.DONE), edit(seen, decision, Outcome.DONE), delay)
                : Look.waits(delay);
    }

    @Override
    public Duration reconcile(InfrastructureChange change) {
        return ledger.defers(change) ? RequeueIntervals.IDLE : Changes.listingOnce(() -> step(change));
    }

    private Duration step(InfrastructureChange change) {
        AttestorObservation seen = observer.observe(change, lookups.fresh());
        FlowDecision<AttestStep> decision = AttestFlow.decide(seen.snapshot());
        return decision.step() instanceof AttestStep.Append append
                ? ledger.submit(seen.as(InContext.class), append)
                : conclude(seen, decision, performer.perform(decision.step(), seen));
    }

    private Duration conclude(AttestorObservation seen, FlowDecision<AttestStep> decision, Outcome outcome) {
        if (report(seen.change(), seen, decision, outcome)) {
            // A role's own write starts no reconcile, and only a reconcile wakes the others in line.
            return RequeueIntervals.AT_ONCE;
        }
        return outcome.until()
                .map(end -> RequeueIntervals.until(end, clock.instant()))
                .orElseGet(() -> RequeueDelay.after(seen, decision.step(), outcome));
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
        ApplyRun apply = seen instanceof Ordered ordered ? ordered.snapshot().apply() : new ApplyRun.NotStarted();
        return StatusOwner.of(seen.snapshot().phase(), apply) == StatusOwner.ATTESTOR;
    }

    private static Hold hold(AttestorObservation seen, FlowDecision<AttestStep> decision, Outcome outcome) {
        Hold hold = outcome.after(decision);
        return new Hold(
                hold.because() + (seen instanceof Counted counted ? remarks(counted) : "") + evaluation(seen),
                hold.next(),
                hold.cause());
    }

    private Consumer<ChangeStatus> edit(AttestorObservation seen, FlowDecision<AttestStep> decision, Outcome outcome) {
        return status -> {
            if (seen instanceof Counted counted) {
                VoteReport.write(status, counted);
            }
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
        if (!ChangeGroup.isMember(seen.change())
                || !(seen.snapshot() instanceof AttestSnapshot.Rendered now)
                || now.phase() != FlowPhase.AWAITING_APPROVAL
                || !(now.count().ballot() instanceof BallotView.Granted)
                || !(now.preview() instanceof PreviewCheck.Same)
                || (now.order().isEmpty() && now.count().others().ahead().get().isPresent())) {
            return Optional.empty();
        }
        GroupStatus status = new GroupStatus();
        status.approvedRound = seen.round();
        status.delayed = outcome.trouble().isPresent() ? true : null;
        return Optional.of(status);
    }

    private static String remarks(Counted seen) {
        return (seen instanceof Rendered rendered ? shortfall(rendered) : "")
                + VoteReport.notKept(seen)
                + RejectionReport.ofOtherRounds(seen);
    }

    /** "2 of 2" may still lack a signed tag or a hardware key. */
    private static String shortfall(Rendered seen) {
        AttestSnapshot.Count count = seen.snapshot().count();
        if (!(seen.votes().votes().ballot() instanceof Ballot.Pending pending)
                || seen.snapshot().phase() != FlowPhase.AWAITING_APPROVAL
                || count.unrecorded() > 0) {
            return "";
        }
        SettingsInForce settings = seen.context().settings();
        boolean withReviews = settings.stack().getSpec().forgeReviews == ForgeReviews.Count;
        if (withReviews && !settings.hasForge()) {
            return "; the stack counts forge reviews, but its ChangeRepository has no spec.forge, so only signed tags count";
        }
        boolean enoughPeople =
                count.ballot() instanceof BallotView.Pending(var counted, var required) && counted >= required;
        return withReviews || (enoughPeople && !pending.missing().isEmpty())
                ? "; missing: " + String.join(", ", pending.missing())
                : "";
    }

    /** Nobody shall take what one person tries out for what two must sign. */
    private static String evaluation(AttestorObservation seen) {
        boolean one =
                seen instanceof InContext it && it.context().settings().roster().isEvaluation();
        return one ? " (profile: evaluation)" : "";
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
