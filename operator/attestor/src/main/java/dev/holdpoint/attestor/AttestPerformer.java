package dev.holdpoint.attestor;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RequeueState;
import dev.holdpoint.api.StopStatus;
import dev.holdpoint.core.approval.Approval;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.digest.Sha256;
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
            case AttestStep.StartRender start -> startRender(start, seen);
            case AttestStep.Append append -> throw new IllegalArgumentException("only the LedgerWriter appends");
            case AttestStep.WriteGrant grant -> {
                // A grant says something only while the rules that ask for it are in force.
                ApplyPreconditions.seen(ports.admissionHealth())
                        .problem(context(seen).settings().policies())
                        .ifPresent(why -> {
                            throw new Stalled("approved, and not started: " + why);
                        });
                ports.grants().write(new Grants.Grant(uid(seen), context(seen).stack(), round(seen), plan(seen)));
                yield Outcome.DONE;
            }
            case AttestStep.MarkApproved mark -> Outcome.status(s -> approve(s, seen, mark.order()));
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
                ports.runs().removeFinishedPod(uid(seen), round(seen));
                yield Outcome.DONE;
            }
            case AttestStep.RemoveUnstartedPod remove -> {
                ports.runs().removeUnstartedPod(uid(seen), round(seen));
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
                                context(seen).state(), seen.snapshot().order().orElseThrow());
                yield Outcome.DONE;
            }
            case AttestStep.Waiting wait -> Outcome.DONE;
        };
    }

    private Outcome startRender(AttestStep.StartRender start, AttestorObservation seen) {
        Optional<Outcome> held =
                holds.stream().flatMap(hold -> hold.beforeRender(seen).stream()).findFirst();
        if (held.isEmpty()) {
            ports.runs().start(render(start.attempt(), seen));
        }
        return held.orElse(Outcome.DONE);
    }

    /** Lets each hold update its part of the status. */
    void reportHolds(AttestorObservation seen, ChangeStatus status) {
        holds.forEach(hold -> hold.report(seen, status));
    }

    private static ChangeContext context(AttestorObservation seen) {
        return seen.context().orElseThrow();
    }

    private static String uid(AttestorObservation seen) {
        return seen.change().getMetadata().getUid();
    }

    private static int round(AttestorObservation seen) {
        return seen.snapshot().round();
    }

    private static Sha256 plan(AttestorObservation seen) {
        return Sha256.parse(seen.plan().orElseThrow().getSpec().digest);
    }

    static RunRequest render(int attempt, AttestorObservation seen) {
        ChangeContext context = context(seen);
        return new RunRequest(
                RunKind.RENDER,
                RunRoles.ATTESTOR,
                context.changeRef(),
                context.stack(),
                context.settings().stack().getSpec(),
                context.settings().digest(),
                round(seen),
                attempt,
                Optional.of(plan(seen)),
                Optional.empty());
    }

    private void approve(ChangeStatus status, AttestorObservation seen, long order) {
        ChangeContext context = context(seen);
        Ballot.Granted granted =
                seen.votes().orElseThrow().votes().ballot().granted().orElseThrow();
        ApprovalStatus approval = new ApprovalStatus();
        approval.round = round(seen);
        approval.planDigest = plan(seen).hex();
        approval.head = seen.standing().orElseThrow().head();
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
        StopView.Stop stop = seen.snapshot().stop().recorded().orElseThrow();
        StopStatus status = new StopStatus();
        status.round = round(seen);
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
