package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.BallotView;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.SettingsStanding;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.ports.Grants;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.round.EarlierRounds;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.reconcile.state.HeldElsewhere;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundSources;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** Reads what the attestor decides on, from the sources themselves: Git, plan bytes, state, settings, ledger. */
final class AttestObserver {
    private final Ports ports;
    private final ChangeContextLoader contextLoader;
    private final AttestorDependencies parts;
    private final ApplyRuns applies;
    private final HeldElsewhere elsewhere;

    private final ReviewReader reviews;
    private final Changes changes;
    private final EarlierRounds earlier;

    AttestObserver(Ports ports, AttestorDependencies parts, ReviewReader reviews, Changes changes) {
        this.changes = changes;
        this.reviews = reviews;
        this.ports = ports;
        this.contextLoader = new ChangeContextLoader(ports);
        this.parts = parts;
        this.applies = new ApplyRuns(ports.runs(), ports.clock(), ports.steady());
        this.elsewhere = new HeldElsewhere(ports.stateStore(), ports.rounds());
        this.earlier = new EarlierRounds(
                ports.rounds(),
                round -> ports.plans()
                        .find(round.subject().uid(), round.round())
                        .map(plan -> () -> ports.plans().bytes(plan)));
    }

    AttestorObservation observe(InfrastructureChange change) {
        FlowPhase stage = Phases.stage(change.getStatus() == null ? null : change.getStatus().phase);
        if (stage.isEnd()) {
            reviews.forget(change);
        }
        return switch (stage) {
            case NEW, PENDING, OPEN, PLANNING, REVIEWED -> early(change, stage);
            case REFUSED,
                    REJECTED,
                    AWAITING_APPROVAL,
                    APPROVED,
                    APPLYING,
                    APPLIED,
                    FAILED,
                    WITHDRAWN,
                    MERGED,
                    SUPERSEDED,
                    EXPIRED ->
                switch (contextLoader.of(change)) {
                    case ChangeContextLoader.Found.Missing(var why, var next) ->
                        withoutSettings(change, stage, new SettingsStanding.NotInForce(why, next));
                    case ChangeContextLoader.Found.Set(var context) -> seen(context, stage);
                };
        };
    }

    /** Observes a change that awaits approval, without loading its context again. */
    AttestorObservation awaitingApproval(ChangeContext context) {
        return decided(context, FlowPhase.AWAITING_APPROVAL);
    }

    private AttestorObservation early(InfrastructureChange change, FlowPhase stage) {
        AttestFacts facts = new AttestFacts(stage, round(change), new SettingsStanding.InForce(""));
        facts.granted = ports.grants().any(change.getMetadata().getUid());
        return facts.withoutPlan(change, Optional.empty());
    }

    /** A running apply can still be stopped. */
    private AttestorObservation withoutSettings(
            InfrastructureChange change, FlowPhase stage, SettingsStanding settings) {
        AttestFacts facts = new AttestFacts(stage, round(change), settings);
        Optional<ChangeContext> recorded = stage == FlowPhase.APPROVED || stage == FlowPhase.APPLYING
                ? contextLoader.forStop(change)
                : Optional.empty();
        recorded.ifPresent(context -> facts.stop = parts.stops().view(context, facts.round));
        return facts.withoutPlan(change, recorded);
    }

    private static int round(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return status == null || status.round == null ? 1 : status.round;
    }

    private AttestorObservation seen(ChangeContext context, FlowPhase stage) {
        return stage == FlowPhase.REFUSED ? refused(context) : decided(context, stage);
    }

    private AttestorObservation refused(ChangeContext context) {
        AttestFacts facts = new AttestFacts(
                FlowPhase.REFUSED,
                round(context.change()),
                new SettingsStanding.InForce(context.settings().digest().hex()));
        facts.granted = ports.grants().any(context.uid());
        facts.unrecordedRefusal = !context.history().refused(context.uid(), facts.round);
        return facts.withoutPlan(context.change(), Optional.of(context));
    }

    private AttestorObservation decided(ChangeContext context, FlowPhase stage) {
        int round = round(context.change());
        AttestFacts facts = new AttestFacts(
                stage,
                round,
                new SettingsStanding.InForce(context.settings().digest().hex()));
        facts.mode = context.settings().mode();
        Optional<InfrastructurePlan> plan = ports.plans().find(context.uid(), round);
        Optional<Sha256> digest = plan.map(p -> Sha256.parse(p.getSpec().digest));
        facts.order = digest.flatMap(d -> context.history().order(context.uid(), round, d));
        boolean roundIsOver = stage.isEnd() || stage == FlowPhase.REJECTED;
        facts.granted = roundIsOver
                ? ports.grants().any(context.uid())
                : digest.map(d -> ports.grants().stands(new Grants.Grant(context.uid(), context.stack(), round, d)))
                        .orElse(false);
        facts.intent = facts.order.flatMap(o -> context.history().intent(context.stack(), o));
        if (stage == FlowPhase.AWAITING_APPROVAL || stage == FlowPhase.REJECTED) {
            return attested(context, facts, plan);
        }
        facts.withdrawn = Withdrawals.reason(context.change()).isPresent();
        if (context.change().getStatus().plan != null) {
            facts.apply = facts.order.isPresent() ? applies.of(context, stage, round) : new ApplyRun.NotStarted();
        }
        facts.stop = parts.stops().view(context, round);
        facts.heldBack = context.pause();
        facts.endRecorded = context.hasEnded();
        // It was recorded because the merge was seen; the base may have moved on since.
        facts.mergedSeen = context.hasEnded() || merged(context, round);
        facts.unmerged = facts.order.isPresent()
                && new StateView(context.state()).unmerged().equals(facts.order);
        Optional<RoundJudge.Counted> late =
                stage == FlowPhase.APPROVED ? plan.flatMap(it -> late(context, it, facts)) : Optional.empty();
        return new AttestorObservation(
                facts.snapshot(),
                context.change(),
                Optional.of(context),
                Optional.empty(),
                plan,
                Optional.empty(),
                late);
    }

    private Optional<RoundJudge.Counted> late(ChangeContext context, InfrastructurePlan plan, AttestFacts facts) {
        boolean release = isRelease(facts);
        ReviewReader.Reading reading = release ? reviews.now(context, plan) : reviews.ifUpdated(context, plan);
        Optional<RoundJudge.Counted> late = facts.order
                .flatMap(order -> context.history().approval(new PlanApproved.Place(context.stack(), order)))
                .map(approved -> parts.judge()
                        .late(
                                context,
                                approved,
                                reading.reviews(),
                                earlier,
                                context.history().timeOfNext(ports.clock().instant())));
        facts.unrecorded = late.map(
                        counted -> counted.unrecorded(context.history().recorded(context.uid(), facts.round))
                                .size())
                .orElse(0);
        if (release && facts.unrecorded == 0) {
            reading.demandComplete();
            // The apply pod may read no other stack's state, so this is the last comparison.
            parts.rounds().upstreams(context, plan).stale().ifPresent(why -> {
                throw new Stalled("the apply pod is not released: " + why);
            });
        }
        return late;
    }

    /** Whether this reconcile may name the apply pod in the ledger, which lets it take the lock. */
    private static boolean isRelease(AttestFacts facts) {
        return facts.intent.isEmpty()
                && (facts.apply instanceof ApplyRun.Starting starting
                        ? !starting.podUid().isEmpty()
                        : facts.apply instanceof ApplyRun.Started || facts.apply instanceof ApplyRun.Idle);
    }

    /** Whether the commit that was approved, in the ledger's words, is on the base branch. */
    private static boolean merged(ChangeContext context, int round) {
        return OnBase.approved(context, round).anyMatch(commit -> OnBase.holds(context, commit));
    }

    private AttestorObservation attested(ChangeContext context, AttestFacts facts, Optional<InfrastructurePlan> plan) {
        Optional<ChangeBranch.Standing> standing = parts.branches().of(context).standing();
        if (plan.isEmpty() || standing.isEmpty()) {
            if (plan.isEmpty()) {
                facts.basis = Basis.changed("the plan of this round is gone");
            }
            facts.derived = new PreviewCheck.Gone();
            return new AttestorObservation(
                    facts.snapshot(),
                    context.change(),
                    Optional.of(context),
                    standing,
                    plan,
                    Optional.empty(),
                    Optional.empty());
        }
        facts.basis = basis(context, plan.get());
        if (facts.basis.stale().isEmpty()) {
            facts.basis = parts.rounds().upstreams(context, plan.get());
        }
        Optional<RoundSources> sources = parts.rounds().sources(context, standing.get(), plan.get());
        facts.render = sources.<Run>map(s -> new Run.Delivered())
                .orElseGet(() -> parts.reports()
                        .undelivered(
                                ports.runs().find(RunKind.RENDER, RunRoles.ATTESTOR, context.uid(), facts.round),
                                RunKind.RENDER,
                                context.settings().digest(),
                                ports.clock().instant()));
        Optional<Preview> preview = sources.map(s -> parts.rounds().preview(s));
        Optional<RoundJudge.Counted> votes = Optional.empty();
        if (preview.isPresent()) {
            facts.derived = parts.judge().compare(context, standing.get(), plan.get(), preview.get());
            Instant now = context.history().timeOfNext(ports.clock().instant());
            Function<ReviewReader.Reading, RoundJudge.Counted> counting = it -> parts.judge()
                    .count(context, standing.get(), sources.get(), preview.get(), it.reviews(), earlier, now);
            Optional<RoundJudge.Counted> idle =
                    reviews.remembered(context, plan.get()).map(counting).filter(it -> decidesNothing(context, it));
            Optional<ReviewReader.Reading> reading =
                    idle.isPresent() ? Optional.empty() : Optional.of(reviews.now(context, plan.get()));
            RoundJudge.Counted count = idle.or(() -> reading.map(counting)).orElseThrow();
            facts.unrecorded = count.unrecorded(context.history().recorded(context.uid(), facts.round))
                    .size();
            int required = preview.get().derived().quorum().required();
            facts.ballot = count.votes()
                    .cover()
                    .<BallotView>map(cover -> new BallotView.Covered(cover.words()))
                    .orElseGet(() -> view(count.votes().ballot(), required));
            facts.heldBack = isGiven(facts.ballot) ? heldBack(context, preview.get()) : Optional.empty();
            facts.groupHold =
                    new LazyFact<>(() -> ChangeGroup.flowOf(context, changes).beforeOrder(context.stack()));
            if (facts.unrecorded == 0
                    && facts.derived instanceof PreviewCheck.Same
                    && !(facts.ballot instanceof BallotView.Denied)) {
                reading.ifPresent(ReviewReader.Reading::demandComplete);
            }
            if (facts.derived instanceof PreviewCheck.Same
                    && facts.basis.stale().isEmpty()) {
                earlier.remember(count.poll());
            }
            votes = Optional.of(count);
        }
        return new AttestorObservation(
                facts.snapshot(), context.change(), Optional.of(context), standing, plan, preview, votes);
    }

    private static boolean decidesNothing(ChangeContext context, RoundJudge.Counted count) {
        return !(count.votes().ballot() instanceof Ballot.Granted)
                && count.votes().cover().isEmpty()
                && count.unrecorded(context.history()
                                .recorded(context.uid(), count.poll().template().round()))
                        .isEmpty();
    }

    private static boolean isGiven(BallotView ballot) {
        return ballot instanceof BallotView.Granted || ballot instanceof BallotView.Covered;
    }

    /** The controller refused what another stack had when it was planned; this is about what one took since. */
    private Optional<String> heldBack(ChangeContext context, Preview preview) {
        return elsewhere.of(context, preview).stream().findFirst().map(Objection::toString);
    }

    /** The votes name a ledger head; what was fetched must contain it, or somebody shows an older ledger. */
    private static Basis basis(ChangeContext context, InfrastructurePlan plan) {
        String named = plan.getSpec().ledger;
        boolean known = named == null
                || Sha256.tryParse(named).filter(context.history()::contains).isPresent();
        return known
                ? new StateView(context.state()).basis(plan, context.settings())
                : Basis.changed("the ledger does not contain the head that the plan was made at");
    }

    private static BallotView view(Ballot ballot, int required) {
        return switch (ballot) {
            case Ballot.Pending pending ->
                new BallotView.Pending(pending.approvers().size(), required);
            case Ballot.Denied denied ->
                new BallotView.Denied(
                        String.join(", ", new TreeSet<>(denied.by())),
                        String.join(", ", new TreeSet<>(denied.overruledBy())));
            case Ballot.Granted granted ->
                new BallotView.Granted(granted.votes().size());
        };
    }
}
