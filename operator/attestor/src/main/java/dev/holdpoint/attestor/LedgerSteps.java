package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.core.approval.Approval;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.AttestFlow;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.ports.Ledger;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.round.LateRejections;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.review.derive.Calendars;
import dev.holdpoint.settings.StackDocuments;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The attestor's steps that append to the ledger. All entries of one step go out in one push. */
final class LedgerSteps {

    private final Ports ports;
    private final Function<ChangeRepository, Ledger> ledgers;
    private final SeenByOthers others;
    private final List<ApplyHold> holds;

    LedgerSteps(Ports ports, Lister lister, Function<ChangeRepository, Ledger> ledgers, List<ApplyHold> holds) {
        this.ports = ports;
        this.ledgers = ledgers;
        this.others = new SeenByOthers(ports.settings(), ports.stateStore(), lister);
        this.holds = holds;
    }

    /**
     * Records the round's new votes. If they complete the quorum and nothing delays the order, it goes into the same push.
     *
     * @param observer observes the change as it will be with these votes in the ledger
     */
    Outcome recordVotes(AttestorObservation seen, Function<ChangeContext, AttestorObservation> observer) {
        ChangeContext context = seen.context().orElseThrow();
        Instant now = now();
        List<Fact> votes = seen.votes()
                .orElseThrow()
                .unrecorded(context.history()
                        .recorded(context.uid(), seen.snapshot().round()));
        List<Ledger.Draft> drafts = new ArrayList<>();
        votes.forEach(vote -> drafts.add(Ledger.Draft.of(now, vote)));
        try {
            if (seen.snapshot().stage() == FlowPhase.AWAITING_APPROVAL
                    && votes.stream().allMatch(LedgerSteps::approves)) {
                AttestorObservation next = observer.apply(context.with(Chain.expecting(context.history(), now, votes)));
                if (AttestFlow.decide(next.snapshot()).step() instanceof AttestStep.NumberOrder
                        && delay(next).isEmpty()) {
                    order(next).ifPresent(drafts::add);
                }
            }
        } finally {
            // Trouble with the order must not keep the votes out of the ledger.
            append(context, drafts);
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

    Outcome numberOrder(AttestorObservation seen) {
        return delay(seen).orElseGet(() -> {
            order(seen).ifPresent(draft -> append(seen.context().orElseThrow(), List.of(draft)));
            return Outcome.DONE;
        });
    }

    /** The first reason not to number the order. Later holds are not checked, because a check may start a backup. */
    private Optional<Outcome> delay(AttestorObservation seen) {
        ChangeContext context = seen.context().orElseThrow();
        return closed(context)
                .or(() -> holds.stream()
                        .flatMap(hold -> hold.check(seen).stream())
                        .findFirst())
                .or(() -> unrecordedSettings(context).map(Outcome::stalled));
    }

    /** An order gets its number only when the calendar is open, so that others do not queue behind it. */
    private Optional<Outcome> closed(ChangeContext context) {
        return Calendars.closed(context.settings().policySpecs(), ports.clock().instant())
                .map(closed -> {
                    String why = "approved, and not applied yet: " + Calendars.words(closed);
                    return closed.opens()
                            .map(opens -> Outcome.waits(why, opens))
                            .orElseGet(() -> Outcome.stalled(why));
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
    private Optional<Ledger.Draft> order(AttestorObservation seen) {
        ChangeContext context = seen.context().orElseThrow();
        RoundJudge.Counted counted = seen.votes().orElseThrow();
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
                        seen.preview().orElseThrow().derived().review(),
                        cover)
                .with(seen.preview()
                        .orElseThrow()
                        .derived()
                        .effects()
                        .with(
                                OrderEffects.Kind.PULL_REQUEST,
                                ChangeGroup.pullRequest(context.change()).map(String::valueOf).stream()));
        for (ApplyHold hold : holds) {
            approved = hold.withEvidence(seen, approved);
        }
        Ledger.Draft draft = Ledger.Draft.of(now(), approved);
        // A verifier has only the entry's time, and a rule may expire between the check and the entry.
        Instant written = context.history().timeOfNext(draft.time());
        return cover.isPresent() && !written.isBefore(cover.get().until()) ? Optional.empty() : Optional.of(draft);
    }

    /** The end deletes the change's tags, so a rejection that arrived with a revision is recorded first. */
    Outcome recordEnd(AttestorObservation seen) {
        ChangeContext context = seen.context().orElseThrow();
        Instant now = now();
        List<Fact> facts = new ArrayList<>();
        if (seen.snapshot().stage() != FlowPhase.APPLIED && seen.change().getStatus().plan != null) {
            facts.addAll(new LateRejections(
                            context,
                            round -> Optional.empty(),
                            context.history().timeOfNext(now))
                    .before(seen.snapshot().round() + 1));
        }
        facts.add(EndEntries.fact(context, seen.snapshot()));
        append(context, facts.stream().map(fact -> Ledger.Draft.of(now, fact)).toList());
        return Outcome.DONE;
    }

    Outcome append(ChangeContext context, Fact fact) {
        append(context, List.of(Ledger.Draft.of(now(), fact)));
        return Outcome.DONE;
    }

    /** The stack remembers the new head, so that a ledger that was rolled back is noticed. */
    private void append(ChangeContext context, List<Ledger.Draft> drafts) {
        if (ChangeContext.isArchived(context.history(), context.change())) {
            throw new Stalled(
                    "the ledger says that this change has ended; its status is an older one. Withdraw it, and open a new change");
        }
        others.demand(context);
        ledgers.apply(context.settings().repository())
                .append(context.history(), drafts)
                .ifPresent(history -> ports.stateStore().noteLedger(context.state(), history.number(), history.head()));
    }

    private Instant now() {
        return ports.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }
}
