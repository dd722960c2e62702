package dev.holdpoint.attestor;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RequeueState;
import dev.holdpoint.api.StopStatus;
import dev.holdpoint.attestor.AttestorObservation.InContext;
import dev.holdpoint.attestor.AttestorObservation.Planned;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.attestor.AttestorObservation.Unrendered;
import dev.holdpoint.core.approval.Approval;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.StopView;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.settings.ApplyPreconditions;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Executes one step of the attestor. A step has at most one side effect and is safe to repeat. */
final class AttestPerformer {
    private final Ports ports;
    private final List<ApplyHold> holds;

    AttestPerformer(Ports ports, List<ApplyHold> holds) {
        this.holds = holds;
        this.ports = ports;
    }

    Outcome perform(AttestStep step, AttestorObservation seen) {
        return switch (step) {
            case AttestStep.StartRender start -> startRender(start, seen.as(Unrendered.class));
            case AttestStep.Append append -> throw new IllegalArgumentException("only the LedgerWriter appends");
            case AttestStep.WriteGrant grant -> {
                // A grant says something only while the rules that ask for it are in force.
                ApplyPreconditions.seen(ports.admissionHealth())
                        .problem(context(seen).settings().policies())
                        .ifPresent(why -> {
                            throw new Stalled("approved, and not started: " + why);
                        });
                ports.grants()
                        .write(new Grants.Grant(
                                uid(seen),
                                context(seen).stack(),
                                seen.round(),
                                seen.as(Planned.class).planDigest()));
                yield Outcome.DONE;
            }
            case AttestStep.MarkApproved mark -> Outcome.status(s -> approve(s, seen.as(Rendered.class), mark.order()));
            case AttestStep.MarkRejected mark -> Outcome.status(s -> s.phase = Phase.Rejected);
            case AttestStep.MarkReopened mark -> Outcome.status(s -> s.phase = Phase.AwaitingApproval);

            case AttestStep.MarkOverruled mark -> Outcome.status(s -> s.phase = Phase.Planning);
            case AttestStep.Alarm alarm -> Outcome.alarm(alarm.what());
            case AttestStep.ConfirmRequeue confirm -> Outcome.status(s -> s.requeue = RequeueState.Confirmed);
            case AttestStep.MarkStopping mark -> Outcome.status(s -> s.stop = stopStatus(seen));
            case AttestStep.DropGrant drop -> {
                ports.grants().drop(uid(seen));
                yield Outcome.DONE;
            }
            case AttestStep.RemovePod remove -> {
                ports.runs().removeFinishedPod(uid(seen), seen.round());
                yield Outcome.DONE;
            }
            case AttestStep.RemoveUnstartedPod remove -> {
                ports.runs().removeUnstartedPod(uid(seen), seen.round());
                yield Outcome.DONE;
            }
            case AttestStep.FreeLock free -> {
                ports.stateStore().free(context(seen).state(), free.podUid());
                yield Outcome.DONE;
            }
            case AttestStep.MarkFailed failed -> Outcome.status(s -> fail(s, failed));
            case AttestStep.ClearUnmerged clear -> {
                ports.stateStore()
                        .clearUnmerged(
                                context(seen).state(),
                                ((AttestSnapshot.Ended) seen.snapshot()).order().orElseThrow());
                yield Outcome.DONE;
            }
            case AttestStep.Waiting wait -> Outcome.DONE;
        };
    }

    private Outcome startRender(AttestStep.StartRender start, Unrendered seen) {
        Optional<Outcome> held =
                holds.stream().flatMap(hold -> hold.beforeRender(seen).stream()).findFirst();
        if (held.isEmpty()) {
            ports.runs().start(render(start.attempt(), seen));
        }
        return held.orElse(Outcome.DONE);
    }

    /** Lets each hold update its part of the status. */
    void reportHolds(AttestorObservation seen, ChangeStatus status) {
        if (seen instanceof Planned planned) {
            holds.forEach(hold -> hold.report(planned, status));
        }
    }

    private static ChangeContext context(AttestorObservation seen) {
        return seen.as(InContext.class).context();
    }

    private static String uid(AttestorObservation seen) {
        return seen.change().getMetadata().getUid();
    }

    static RunRequest render(int attempt, Planned seen) {
        ChangeContext context = seen.context();
        return new RunRequest(
                RunKind.RENDER,
                RunRoles.ATTESTOR,
                context.changeRef(),
                context.stack(),
                context.settings().stack().getSpec(),
                context.settings().digest(),
                seen.round(),
                attempt,
                Optional.of(seen.planDigest()),
                Optional.empty());
    }

    private void approve(ChangeStatus status, Rendered seen, long order) {
        ChangeContext context = seen.context();
        Ballot.Granted granted = seen.votes().votes().ballot().granted().orElseThrow();
        ApprovalStatus approval = new ApprovalStatus();
        approval.round = seen.round();
        approval.planDigest = seen.planDigest().hex();
        approval.head = seen.standing().head();
        approval.required = granted.quorum().required();
        approval.approvers = Approval.of(granted).approvers();
        approval.order = order;
        approval.ledgerEntry = context.history().head().hex();
        approval.grantedAt =
                ports.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString();
        status.phase = Phase.Approved;
        status.approval = approval;
        VoteReport.write(status, seen);
    }

    private static StopStatus stopStatus(AttestorObservation seen) {
        StopView.Stop stop = StopRequests.recorded(context(seen), seen.round()).orElseThrow();
        StopStatus status = new StopStatus();
        status.round = seen.round();
        status.message = stop.words();
        status.kill = stop.kill();
        return status;
    }

    private static void fail(ChangeStatus status, AttestStep.MarkFailed failed) {
        status.phase = Phase.Failed;
        OutcomeStatus outcome = new OutcomeStatus();
        outcome.result = switch (failed.done()) {
            case NOTHING -> OutcomeResult.NothingDone;
            case UNKNOWN -> OutcomeResult.Unknown;
        };
        outcome.message = failed.why();
        status.outcome = outcome;
    }
}
