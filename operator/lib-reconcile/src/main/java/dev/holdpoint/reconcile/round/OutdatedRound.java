package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.ReviewAnswers;
import dev.holdpoint.core.approval.ReviewVerifier;
import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.approval.VoteFinding;
import dev.holdpoint.core.approval.VoteStep;
import dev.holdpoint.core.ledger.RevisionChain;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.KeptTiers;
import dev.holdpoint.review.derive.VoteCount;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A round that waits to be planned again. People still see its plan, so their decisions are recorded. None of them can lead to an order
 * before the next round has compared both plans.
 *
 * @param verified whether an attestor found its review to match its plan
 */
public record OutdatedRound(ChangeContext context, VoteContext poll, boolean verified) {
    private static final VoteFinding STALE = new VoteFinding(
            VoteStep.CURRENT,
            "round-stale",
            "the plan is outdated, and this approval cannot be kept; approve the next plan",
            VoteFinding.NextActor.APPROVERS);

    /** Empty if its preview is lost. */
    public static Optional<OutdatedRound> of(ChangeContext context, EarlierRounds earlier) {
        ChangeStatus status = context.change().getStatus();
        return earlier.verified(context, status.round)
                .map(poll -> new OutdatedRound(context, RoundScopes.scoped(context, poll), true))
                .or(() -> Optional.ofNullable(status.plan)
                        .map(plan -> plan.head)
                        .flatMap(head -> PublishedRounds.read(context, head))
                        .filter(poll -> poll.template().round() == status.round)
                        .map(poll -> new OutdatedRound(context, poll, false)));
    }

    /** Whether the settings let approvals of this plan count for the next one. */
    public boolean mayKeepApprovals() {
        return KeptTiers.of(context.settings().policySpecs())
                        .contains(poll.template().tier())
                && poll.template().pins().settings().equals(context.settings().digest());
    }

    /** Whether an approval that is given now can count for the next plan. */
    public boolean isApprovable() {
        return poll.basis().isPresent() && mayKeepApprovals();
    }

    public Quorum quorum() {
        return context.settings().toApply(poll.template().tier());
    }

    /** An approval that cannot be kept is still recorded if it may lift or overrule a rejection. */
    public RoundJudge.Counted count(RoundReviews reviews, RevisionChain chain, Instant now) {
        RoundRejections rejections = RoundRejections.of(
                context, poll, chain, verified ? reviews.answers(context, poll) : ReviewAnswers.NONE, now);
        RoundJudge.Counted all = RoundJudge.asNamed(context, poll, reviews, quorum(), now);
        return (isApprovable() || (verified && rejections.any()) ? all : withoutNewApprovals(all))
                .with(KeptApprovals.NONE, rejections);
    }

    private RoundJudge.Counted withoutNewApprovals(RoundJudge.Counted all) {
        VoteCount count = all.votes();
        Recorded recorded =
                context.history().recorded(context.uid(), poll.template().round());
        Predicate<Vote> late =
                vote -> vote.decision() == Decision.APPROVE && !recorded.votes().contains(vote.digest());
        List<Vote> others = count.sound().stream().filter(late.negate()).toList();
        Stream<VoteCount.Unsound> tags = all.tags().stream()
                .filter(tag -> count.sound().stream()
                        .anyMatch(
                                vote -> late.test(vote) && vote.evidence().ref().equals(tag.ref())))
                .map(tag -> new VoteCount.Unsound(tag, STALE));
        List<ReviewVerifier.Result> reviews = count.reviews().stream()
                .map(result -> result instanceof ReviewVerifier.Result.Counts(var review, var vote) && late.test(vote)
                        ? new ReviewVerifier.Result.Ignored(review, Optional.of(vote.person()), STALE)
                        : result)
                .toList();
        Ballot ballot = Ballot.judge(poll.template(), others, recorded, quorum());
        return new RoundJudge.Counted(
                poll,
                all.tags(),
                new VoteCount(
                        others,
                        Stream.concat(count.unsound().stream(), tags).toList(),
                        ballot,
                        Optional.empty(),
                        reviews),
                all.reviews().stream()
                        .filter(seen -> seen.review().decision() == Decision.REJECT)
                        .toList(),
                KeptApprovals.NONE,
                RoundRejections.NONE);
    }
}
