package dev.holdpoint.attestor;

import dev.holdpoint.attestor.AttestorObservation.Counted;
import dev.holdpoint.attestor.AttestorObservation.InContext;
import dev.holdpoint.attestor.AttestorObservation.Ordered;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.core.approval.Approval;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.AttestFlow;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.round.RoundScopes;
import dev.holdpoint.review.derive.Calendars;
import dev.holdpoint.settings.StackDocuments;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The attestor's steps that append to the ledger. They add their entries to a {@link LedgerBatch}. */
final class LedgerSteps {

    private final Ports ports;
    private final StopRequests stops;
    private final Function<ChangeContext, AttestorObservation> observer;
    private final EndingDecisions ending;
    private final SeenByOthers others;
    private final List<ApplyHold> holds;

    /** @param observer observes a change in a given context */
    LedgerSteps(
            Ports ports,
            Lister lister,
            List<ApplyHold> holds,
            Function<ChangeContext, AttestorObservation> observer,
            StopRequests stops,
            EndingDecisions ending) {
        this.ending = ending;
        this.ports = ports;
        this.observer = observer;
        this.stops = stops;
        this.others = new SeenByOthers(ports.settings(), ports.stateStore(), lister);
        this.holds = holds;
    }

    Outcome perform(AttestStep.Append step, InContext seen, LedgerBatch batch) {
        ChangeContext context = seen.context();

        return switch (step) {
            case AttestStep.RecordVotes votes -> recordVotes(seen, batch);
            case AttestStep.NumberOrder number -> numberOrder(seen.as(Rendered.class), batch);
            case AttestStep.PushIntent(var order, var pod) ->
                holds.stream()
                        .flatMap(hold -> hold.beforeRelease(seen.as(Ordered.class)).stream())
                        .findFirst()
                        .orElseGet(() -> append(
                                batch,
                                context,
                                now(),
                                List.of(new PodIntended(new PlanApproved.Place(context.stack(), order), pod))));
            case AttestStep.RecordStop stop -> recordStop(context, batch);
            case AttestStep.RecordRefusal refusal ->
                append(batch, context, now(), List.of(RefusalEntries.fact(context, seen.round())));
            case AttestStep.RecordEnd end -> recordEnd(context, (AttestSnapshot.Ended) seen.snapshot(), batch);
        };
    }

    Outcome recordStop(ChangeContext context, LedgerBatch batch) {
        return stops.next(context, context.change().getStatus().round)
                .map(entry -> append(batch, context, now(), List.of(entry)))
                .orElse(Outcome.DONE);
    }

    /** Records the round's new votes. If they complete the quorum and nothing delays the order, it goes into the same push. */
    private Outcome recordVotes(InContext seen, LedgerBatch batch) {
        ChangeContext context = seen.context();
        List<Fact> votes = BallotObserver.unrecorded(
                context,
                seen instanceof Ordered ordered
                        ? ordered.late().orElseThrow()
                        : seen.as(Counted.class).votes());
        append(batch, context, now(), RoundScopes.toRecord(context, votes));
        if (seen.snapshot().phase() == FlowPhase.AWAITING_APPROVAL
                && votes.stream().allMatch(LedgerSteps::approves)) {
            AttestorObservation next = observer.apply(batch.after(context));
            if (AttestFlow.decide(next.snapshot()).step() instanceof AttestStep.NumberOrder) {
                numberOrder(next.as(Rendered.class), batch);
            }
        }
        return Outcome.DONE;
    }

    private static boolean approves(Fact fact) {
        return fact instanceof VoteRecorded vote
                ? vote.decision() == Decision.APPROVE
                : fact instanceof ReviewWitnessed seen
                        && seen.review().decision() == Decision.APPROVE
                        && !seen.review().dismissed();
    }

    private Outcome numberOrder(Rendered seen, LedgerBatch batch) {
        return delay(seen).orElseGet(() -> {
            Instant now = now();
            return order(seen, now)
                    .map(order -> append(batch, seen.context(), now, List.of(order)))
                    .orElse(Outcome.DONE);
        });
    }

    /** The first reason not to number the order. Later holds are not checked, because a check may start a backup. */
    private Optional<Outcome> delay(Rendered seen) {
        ChangeContext context = seen.context();
        return closed(context)
                .or(() -> holds.stream()
                        .flatMap(hold -> hold.check(seen).stream())
                        .findFirst())
                .or(() -> unrecordedSettings(context).map(why -> Outcome.stalled(WaitReason.ORDER, why)));
    }

    /** An order gets its number only when the calendar is open, so that others do not queue behind it. */
    private Optional<Outcome> closed(ChangeContext context) {
        return Calendars.closed(
                        context.settings().policySpecs(),
                        ChangeOperation.of(context.change()),
                        ports.clock().instant())
                .map(closed -> {
                    String why = "approved, and not applied yet: " + Calendars.words(closed);
                    return closed.opens()
                            .map(opens -> Outcome.waits(WaitReason.WINDOW, why, opens))
                            .orElseGet(() -> Outcome.stalled(WaitReason.WINDOW, why));
                });
    }

    private static Optional<String> unrecordedSettings(ChangeContext context) {
        if (context.history().number() == 0) {
            return Optional.of("approved, but the ledger of ChangeRepository "
                    + context.settings().repository().getMetadata().getName()
                    + " is not opened; the attestor opens it by itself, or that object's status says why not");
        }
        Optional<Sha256> recorded = StackDocuments.recorded(context.history().proven(), context.stack())
                .map(StackDocuments::digest);
        return recorded.equals(Optional.of(context.settings().digest()))
                ? Optional.empty()
                : Optional.of("approved, but the settings that it rests on are not those in the ledger: the attestor"
                        + " records new versions by itself; if this stays, a guard that was recorded is missing here, put it"
                        + " back");
    }

    /** Empty if the plan is not approved after all. */
    private Optional<Fact> order(Rendered seen, Instant now) {
        ChangeContext context = seen.context();
        RoundJudge.Counted counted = seen.votes();
        Optional<Ballot.Granted> granted = counted.votes().ballot().granted();
        if (granted.isEmpty()) {
            return Optional.empty();
        }
        // A claim that skipped numbers must not make later orders unclaimable: the next one lies above both.
        long order =
                Math.max(context.history().lastOrder(context.stack()), new StateView(context.state()).lastOrder()) + 1;
        Optional<AutoApproval> cover = counted.votes().cover();
        PlanApproved approved = PlanApproved.of(
                        Approval.of(granted.get()),
                        counted.poll(),
                        order,
                        seen.preview().derived().review(),
                        cover)
                .with(seen.preview()
                        .derived()
                        .effects()
                        .with(
                                OrderEffects.Kind.PULL_REQUEST,
                                ChangeGroup.pullRequest(context.change()).map(String::valueOf).stream()));
        for (ApplyHold hold : holds) {
            approved = hold.withEvidence(seen, approved);
        }

        // A verifier has only the entry's time, and a rule may expire between the check and the entry.
        Instant written = context.history().timeOfNext(now);
        return cover.isPresent() && !written.isBefore(cover.get().until()) ? Optional.empty() : Optional.of(approved);
    }

    private Outcome recordEnd(ChangeContext context, AttestSnapshot.Ended seen, LedgerBatch batch) {
        ports.runs().discard(context.uid());
        Instant now = now();
        List<Fact> facts = new ArrayList<>(
                ending.decisions(context, seen.phase(), context.history().timeOfNext(now)));
        facts.addAll(
                ending.lifts(facts.isEmpty() ? context : context.with(Chain.expecting(context.history(), now, facts))));
        facts.add(EndEntries.fact(context, seen));
        return append(batch, context, now, facts);
    }

    private Outcome append(LedgerBatch batch, ChangeContext context, Instant time, List<Fact> facts) {
        if (ChangeContext.isArchived(context.history(), context.change())) {
            throw new Stalled(
                    "the ledger says that this change has ended; its status is an older one. Withdraw it, and open a new change");
        }
        others.demand(context);
        batch.add(context, time, facts);
        return Outcome.DONE;
    }

    private Instant now() {
        return ports.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }
}
