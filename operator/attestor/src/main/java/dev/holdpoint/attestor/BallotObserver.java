package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestSnapshot.OpenRound;
import dev.holdpoint.core.flow.BallotView;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.flow.RoundView;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Rejection;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ChangeLookup;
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
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.RoundSources;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Derives a round's review again and counts its approvals, for {@link AttestObserver}. */
final class BallotObserver {

    private final AttestorDependencies parts;
    private final ReviewReader reviews;
    private final ChangeLookup changes;

    private final EarlierRounds earlier;

    BallotObserver(RoundDerivation rounds, AttestorDependencies parts, ReviewReader reviews, ChangeLookup changes) {

        this.parts = parts;
        this.reviews = reviews;
        this.changes = changes;

        this.earlier = new EarlierRounds(
                rounds,
                (context, round) -> context.lookups()
                        .plans()
                        .find(round.subject().uid(), round.round())
                        .map(plan -> () -> context.lookups().plans().bytes(plan)));
    }

    AttestorObservation counting(
            ChangeContext context, OpenRound round, Optional<InfrastructurePlan> found, Optional<Long> order) {
        if (context.predatesGap() || found.isEmpty()) {
            String why = context.predatesGap()
                    ? "the ledger lost entries, which ends this change"
                    : "the plan of this round is gone";
            return new AttestorObservation.WithoutPlan(new AttestSnapshot.Uncountable(round, why), context);
        }
        InfrastructurePlan plan = found.get();
        ChangeBranch.Found branch = parts.branches().of(context);
        if (branch.source() instanceof SourceStatus.Moved moved && moved.byBase()) {
            return outdated(context, round, plan, moved.why());
        }
        if (branch.standing().isEmpty()) {
            return new AttestorObservation.WithPlan(new AttestSnapshot.BranchGone(round), context, plan);
        }
        ChangeBranch.Standing standing = branch.standing().get();
        // After an upgrade this release derives another review of an open round, which is no cause for an alarm.
        Optional<String> stale = basis(context, plan)
                .stale()
                .or(() -> RoundReader.inputsBasis(context, standing, plan).stale())
                .or(() -> parts.rounds().upstreams(context, plan).stale());
        if (stale.isPresent()) {
            return outdated(context, round, plan, stale.get());
        }
        return parts.rounds()
                .sources(context, standing, plan)
                .map(sources -> rendered(context, round, standing, sources, order))
                .orElseGet(() -> unrendered(context, round, plan, standing));
    }

    private AttestorObservation unrendered(
            ChangeContext context, OpenRound round, InfrastructurePlan plan, ChangeBranch.Standing standing) {
        Run render = parts.reports()
                .undelivered(
                        context.lookups()
                                .runs()
                                .find(
                                        RunKind.RENDER,
                                        RunRoles.ATTESTOR,
                                        context.uid(),
                                        AttestorObservation.roundOf(context.change())),
                        RunKind.RENDER,
                        context.settings().digest(),
                        context.lookups().clock().instant());
        reviews.expect(context);
        return new AttestorObservation.Unrendered(
                new AttestSnapshot.Unrendered(round, render), context, plan, standing);
    }

    private AttestorObservation rendered(
            ChangeContext context,
            OpenRound round,
            ChangeBranch.Standing standing,
            RoundSources sources,
            Optional<Long> order) {
        InfrastructurePlan plan = sources.plan();
        Preview preview = parts.rounds().preview(sources);
        PreviewCheck check = parts.judge().compare(context, standing, plan, preview);
        Instant now = context.history().timeOfNext(context.lookups().clock().instant());
        Function<ReviewReader.Reading, RoundJudge.Counted> counting =
                it -> parts.judge().count(context, standing, sources, preview, it.reviews(), earlier, now);
        Optional<RoundJudge.Counted> idle =
                reviews.remembered(context, plan).map(counting).filter(it -> decidesNothing(context, it));
        Optional<ReviewReader.Reading> reading =
                idle.isPresent() ? Optional.empty() : Optional.of(reviews.now(context, plan));
        RoundJudge.Counted votes = idle.or(() -> reading.map(counting)).orElseThrow();
        BallotView ballot = votes.votes()
                .cover()
                .<BallotView>map(cover -> new BallotView.Covered(cover.words()))
                .orElseGet(() -> view(votes, preview.derived().quorum().required()));
        AttestSnapshot.Count count = count(context, votes, ballot, true);
        if (check instanceof PreviewCheck.Same) {
            if (count.unrecorded() == 0 && !(ballot instanceof BallotView.Denied)) {
                reading.ifPresent(ReviewReader.Reading::demandComplete);
            }
            // A remembered round can get ledger entries later, so it must rest on a fresh read.
            if (!context.lookups().isCached()) {
                earlier.remember(votes.poll());
            }
        }
        LazyFact<Optional<Hold>> groupHold = new LazyFact<>(() -> ChangeGroup.flowOf(context, changes)
                .beforeOrder(context.stack(), new GroupHalts(context, reviews::observed)::of));
        return new AttestorObservation.Rendered(
                new AttestSnapshot.Rendered(round, check, count, order, groupHold),
                context,
                plan,
                standing,
                preview,
                votes);
    }

    private AttestorObservation outdated(ChangeContext context, OpenRound round, InfrastructurePlan plan, String why) {
        Optional<OutdatedRound> found = OutdatedRound.of(context, earlier);
        if (found.isEmpty()) {
            return new AttestorObservation.WithPlan(new AttestSnapshot.Uncountable(round, why), context, plan);
        }
        OutdatedRound outdated = found.get();
        ReviewReader.Reading reading = reviews.remembered(context, plan).orElseGet(() -> reviews.now(context, plan));
        RoundJudge.Counted votes = outdated.count(
                reading.reviews(),
                parts.judge().chain(context),
                context.history().timeOfNext(context.lookups().clock().instant()));
        AttestSnapshot.Count count = count(context, votes, expected(outdated, votes), outdated.isApprovable());
        return new AttestorObservation.Outdated(new AttestSnapshot.Outdated(round, why, count), context, plan, votes);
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

    private AttestSnapshot.Count count(
            ChangeContext context, RoundJudge.Counted votes, BallotView ballot, boolean approvable) {
        return new AttestSnapshot.Count(
                unrecorded(context, votes).size(),
                ballot,
                new RoundView(
                        votes.rejections().named(),
                        votes.rejections().any(),
                        approvable,
                        new LazyFact<>(
                                () -> new LinePlaces(changes, context.lookups().clock()).ahead(context))));
    }

    /** @param release whether this reconcile may name the apply pod in the ledger */
    RoundJudge.Counted late(ChangeContext context, InfrastructurePlan plan, PlanApproved approved, boolean release) {
        ReviewReader.Reading reading = release ? reviews.now(context, plan) : reviews.ifUpdated(context, plan);
        RoundJudge.Counted late = parts.judge()
                .late(
                        context,
                        approved,
                        reading.reviews(),
                        earlier,
                        context.history().timeOfNext(context.lookups().clock().instant()));
        if (release && unrecorded(context, late).isEmpty()) {
            reading.demandComplete();
            // The apply pod may read no other stack's state, so this is the last comparison.
            parts.rounds().upstreams(context, plan).stale().ifPresent(why -> {
                throw new Stalled("the apply pod is not released: " + why);
            });
        }
        return late;
    }

    /** The entries that the ledger lacks for the change's current round. */
    static List<Fact> unrecorded(ChangeContext context, RoundJudge.Counted votes) {
        return votes.unrecorded(
                context.history().recorded(context.uid(), AttestorObservation.roundOf(context.change())));
    }

    private static boolean decidesNothing(ChangeContext context, RoundJudge.Counted count) {
        return !(count.votes().ballot() instanceof Ballot.Granted)
                && count.votes().cover().isEmpty()
                && unrecorded(context, count).isEmpty();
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
