package dev.holdpoint.attestor;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.Approval;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.ports.Grants;
import dev.holdpoint.ports.Ledger;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.ports.RunRequest;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.review.derive.Calendars;
import dev.holdpoint.settings.ApplyPreconditions;
import dev.holdpoint.settings.StackDocuments;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Executes one step of the attestor. A step has at most one side effect and is safe to repeat. */
final class AttestPerformer {
    private final Ports ports;
    private final Function<ChangeRepository, Ledger> ledgers;
    private final SeenByOthers others;
    private final List<ApplyHold> holds;

    AttestPerformer(Ports ports, Function<ChangeRepository, Ledger> ledgers, List<ApplyHold> holds) {
        this.holds = holds;
        this.ports = ports;
        this.ledgers = ledgers;
        this.others = new SeenByOthers(ports.settings(), ports.stateStore());
    }

    Outcome perform(AttestStep step, AttestorObservation seen) {
        return switch (step) {
            case AttestStep.StartRender start -> startRender(start, seen);
            case AttestStep.RecordVotes record -> recordVotes(seen);
            case AttestStep.NumberOrder number ->
                closed(seen).or(() -> held(seen)).orElseGet(() -> numberOrder(seen));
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
            case AttestStep.MarkOverruled mark -> Outcome.status(s -> s.phase = Phase.Planning);
            case AttestStep.Alarm alarm -> Outcome.alarm(alarm.what());
            case AttestStep.PushIntent intent -> release(intent, seen);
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
            case AttestStep.RecordRefusal refusal ->
                append(context(seen), RefusalEntries.fact(context(seen), round(seen)));
            case AttestStep.RecordEnd end -> {
                ports.runs().discard(uid(seen));
                yield append(context(seen), EndEntries.fact(context(seen), seen.snapshot()));
            }
            case AttestStep.ClearUnmerged clear -> {
                ports.stateStore()
                        .clearUnmerged(
                                context(seen).state(), seen.snapshot().order().orElseThrow());
                yield Outcome.DONE;
            }
            case AttestStep.Wait wait -> Outcome.DONE;
        };
    }

    /** People have decided, and the calendar has not; a number is given when it is open, so that others are not behind it. */
    private Optional<Outcome> closed(AttestorObservation seen) {
        Instant now = ports.clock().instant();
        return Calendars.closed(context(seen).settings().policySpecs(), now).map(closed -> {
            String why = "approved, and not applied yet: " + Calendars.words(closed);
            return closed.opens().map(opens -> Outcome.waits(why, opens)).orElseGet(() -> Outcome.stalled(why));
        });
    }

    /** The first hold that is not met. Later ones are not checked, because a check may start a backup. */
    private Optional<Outcome> held(AttestorObservation seen) {
        return holds.stream().flatMap(hold -> hold.check(seen).stream()).findFirst();
    }

    private Outcome startRender(AttestStep.StartRender start, AttestorObservation seen) {
        Optional<Outcome> held =
                holds.stream().flatMap(hold -> hold.beforeRender(seen).stream()).findFirst();
        if (held.isEmpty()) {
            ports.runs().start(render(start.attempt(), seen));
        }
        return held.orElse(Outcome.DONE);
    }

    private Outcome release(AttestStep.PushIntent intent, AttestorObservation seen) {
        PlanApproved.Place place = new PlanApproved.Place(context(seen).stack(), intent.order());
        return holds.stream()
                .flatMap(hold -> hold.beforeRelease(seen).stream())
                .findFirst()
                .orElseGet(() -> append(context(seen), new PodIntended(place, intent.podUid())));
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

    private static RunRequest render(int attempt, AttestorObservation seen) {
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

    /** All new votes of the round, one entry each. Who appended first wins; the rest is done in the next pass. */
    private Outcome recordVotes(AttestorObservation seen) {
        ChangeContext context = context(seen);
        RoundJudge.Counted counted = seen.votes().orElseThrow();
        others.demand(context);
        History history = context.history();
        for (Fact fact : counted.unrecorded(history.recorded(context.uid(), round(seen)))) {
            Optional<History> next = ledger(context).append(history, draft(fact));
            if (next.isEmpty()) {
                return Outcome.DONE;
            }
            history = next.get();
            // At once: the next one may not be written, and this one may be a reject.
            note(context, history);
        }
        return Outcome.DONE;
    }

    private Outcome numberOrder(AttestorObservation seen) {
        ChangeContext context = context(seen);
        RoundJudge.Counted counted = seen.votes().orElseThrow();
        Optional<Ballot.Granted> granted = counted.votes().ballot().granted();
        if (granted.isEmpty()) {
            return Outcome.DONE;
        }
        if (context.history().proven().isEmpty()) {
            return Outcome.stalled("approved, but the ledger of ChangeRepository "
                    + context.settings().repository().getMetadata().getName()
                    + " is not opened; the attestor opens it by itself, or that object's status says why not");
        }
        Optional<Sha256> recorded = StackDocuments.recorded(context.history().proven(), context.stack())
                .map(StackDocuments::digest);
        if (!recorded.equals(Optional.of(context.settings().digest()))) {
            return Outcome.stalled(
                    "approved, but the settings that it rests on are not those in the ledger: the attestor"
                            + " records new versions by itself; if this stays, a guard that was recorded is missing here, put it"
                            + " back");
        }
        // A claim that skipped numbers must not make later orders unclaimable: the next one lies above both.
        long order =
                Math.max(context.history().lastOrder(context.stack()), new StateView(context.state()).lastOrder()) + 1;
        Optional<AutoApproval> cover = counted.votes().cover();
        PlanApproved approved = PlanApproved.of(
                Approval.of(granted.get()),
                counted.poll(),
                order,
                seen.preview().orElseThrow().derived().review(),
                cover);
        for (ApplyHold hold : holds) {
            approved = hold.withEvidence(seen, approved);
        }
        Ledger.Draft draft = draft(approved);
        // Whoever verifies the ledger has the time of the entry alone, and a rule may end between look and entry.
        Instant written = context.history().timeOfNext(draft.time());
        return cover.isPresent() && !written.isBefore(cover.get().until()) ? Outcome.DONE : append(context, draft);
    }

    private Outcome append(ChangeContext context, Fact fact) {
        return append(context, draft(fact));
    }

    private Outcome append(ChangeContext context, Ledger.Draft draft) {
        others.demand(context);
        ledger(context).append(context.history(), draft).ifPresent(history -> note(context, history));
        return Outcome.DONE;
    }

    /** The stack remembers the newest head, so that a ledger that was rolled back is noticed. */
    private void note(ChangeContext context, History history) {
        ports.stateStore().noteLedger(context.state(), history.number(), history.head());
    }

    private Ledger ledger(ChangeContext context) {
        return ledgers.apply(context.settings().repository());
    }

    private Ledger.Draft draft(Fact fact) {
        return Ledger.Draft.of(ports.clock().instant().truncatedTo(ChronoUnit.SECONDS), fact);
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
