package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.BallotView;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.flow.RoundView;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Rejection;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ReadScope;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.round.EarlierRounds;
import dev.holdpoint.reconcile.round.OutdatedRound;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundSources;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Derives a round's review again and counts its approvals, for {@link AttestObserver}. */
final class BallotObserver {

    private final Ports ports;
    private final AttestorDependencies parts;
    private final ReviewReader reviews;
    private final Changes changes;

    private final EarlierRounds earlier;

    BallotObserver(Ports ports, AttestorDependencies parts, ReviewReader reviews, Changes changes) {
        this.ports = ports;
        this.parts = parts;
        this.reviews = reviews;
        this.changes = changes;

        this.earlier = new EarlierRounds(
                ports.rounds(),
                round -> ports.plans()
                        .find(round.subject().uid(), round.round())
                        .map(plan -> () -> ports.plans().bytes(plan)));
    }

    AttestorObservation attested(ChangeContext context, AttestFacts facts, Optional<InfrastructurePlan> plan) {
        ChangeBranch.Found branch = parts.branches().of(context);
        Optional<ChangeBranch.Standing> standing = branch.standing();
        if (plan.isPresent() && branch.source() instanceof SourceStatus.Moved moved && moved.byBase()) {
            facts.basis = Basis.changed(moved.why());
            return outdated(context, facts, plan.get());
        }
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
            // After an upgrade this release derives another review of an open round, which is no cause for an alarm.
            facts.basis = RoundReader.inputsBasis(context, standing.get(), plan.get());
        }
        if (facts.basis.stale().isEmpty()) {
            facts.basis = parts.rounds().upstreams(context, plan.get());
        }
        if (facts.basis.stale().isPresent()) {
            return outdated(context, facts, plan.get());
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
                    .orElseGet(() -> view(count, required));
            facts.others = others(context, count, true);
            facts.groupHold =
                    new LazyFact<>(() -> ChangeGroup.flowOf(context, changes).beforeOrder(context.stack()));
            if (facts.unrecorded == 0
                    && facts.derived instanceof PreviewCheck.Same
                    && !(facts.ballot instanceof BallotView.Denied)) {
                reading.ifPresent(ReviewReader.Reading::demandComplete);
            }
            // A remembered round can get ledger entries later, so it must rest on a fresh read.
            if (facts.derived instanceof PreviewCheck.Same && !ReadScope.isCached()) {
                earlier.remember(count.poll());
            }
            votes = Optional.of(count);
        } else {
            reviews.expect(context);
        }
        return new AttestorObservation(
                facts.snapshot(), context.change(), Optional.of(context), standing, plan, preview, votes);
    }

    private AttestorObservation outdated(ChangeContext context, AttestFacts facts, InfrastructurePlan plan) {
        Optional<RoundJudge.Counted> votes = OutdatedRound.of(context, earlier).map(round -> {
            ReviewReader.Reading reading =
                    reviews.remembered(context, plan).orElseGet(() -> reviews.now(context, plan));
            RoundJudge.Counted count = round.count(
                    reading.reviews(),
                    parts.judge().chain(context),
                    context.history().timeOfNext(ports.clock().instant()));
            facts.unrecorded = count.unrecorded(context.history().recorded(context.uid(), facts.round))
                    .size();
            facts.others = others(context, count, round.isApprovable());
            facts.ballot = expected(round, count);
            return count;
        });
        return new AttestorObservation(
                facts.snapshot(),
                context.change(),
                Optional.of(context),
                Optional.empty(),
                Optional.of(plan),
                Optional.empty(),
                votes);
    }

    /** The ballot that the next round will have if its effects are the same. It only decides the change's place in the line. */
    private static BallotView expected(OutdatedRound round, RoundJudge.Counted count) {
        ChangeStatus status = round.context().change().getStatus();
        int required = round.quorum().required();
        List<Rejection> rejections = count.rejections().named();
        if (!count.rejections().blockers().isEmpty()) {
            return BallotView.Denied.of(count.rejections().blockers(), rejections);
        }
        boolean automatic = Objects.equals(status.plan.required, 0) && rejections.isEmpty();
        boolean approved = status.line != null || count.votes().ballot() instanceof Ballot.Granted;
        return automatic || (approved && round.mayKeepApprovals())
                ? new BallotView.Granted(required)
                : new BallotView.Pending(0, required);
    }

    private RoundView others(ChangeContext context, RoundJudge.Counted count, boolean approvable) {
        return new RoundView(
                count.rejections().named(),
                count.rejections().any(),
                approvable,
                new LazyFact<>(() -> new LinePlaces(changes, ports.clock()).ahead(context)));
    }

    Optional<RoundJudge.Counted> late(ChangeContext context, InfrastructurePlan plan, AttestFacts facts) {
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
                        ? starting.hasNode()
                        : facts.apply instanceof ApplyRun.Started || facts.apply instanceof ApplyRun.Idle);
    }

    private static boolean decidesNothing(ChangeContext context, RoundJudge.Counted count) {
        return !(count.votes().ballot() instanceof Ballot.Granted)
                && count.votes().cover().isEmpty()
                && count.unrecorded(context.history()
                                .recorded(context.uid(), count.poll().template().round()))
                        .isEmpty();
    }

    static boolean isGiven(BallotView ballot) {
        return ballot instanceof BallotView.Granted || ballot instanceof BallotView.Covered;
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

    private static BallotView view(RoundJudge.Counted count, int required) {
        return switch (count.votes().ballot()) {
            case Ballot.Pending pending ->
                new BallotView.Pending(pending.approvers().size(), required);
            case Ballot.Denied denied ->
                BallotView.Denied.of(denied.by(), count.rejections().named());
            case Ballot.Granted granted ->
                new BallotView.Granted(granted.votes().size());
        };
    }
}
