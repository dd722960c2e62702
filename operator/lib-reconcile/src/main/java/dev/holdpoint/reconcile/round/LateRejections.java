package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Dissent;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.ReviewAnswers;
import dev.holdpoint.core.approval.RoundFacts;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteCheck;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.approval.VoteVerifier;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.EditSearch;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.RejectionLifted;
import dev.holdpoint.core.ledger.RejectionRules;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.RevisionChain;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** Finds the signed rejections and withdrawals that were pushed for a round as it ended, so that the ledger gets them all the same. */
public record LateRejections(ChangeContext context, IntFunction<Optional<VoteContext>> verified, Instant now) {
    LateRejections(ChangeContext context, EarlierRounds earlier, Instant now) {
        this(context, round -> earlier.verified(context, round), now);
    }

    /** The entries that the ledger lacks for the rounds before this one. */
    public List<Fact> before(int round) {
        Map<Sha256, Fact> found = new LinkedHashMap<>();
        for (int ended = 1; ended < round; ended++) {
            for (SignedTag tag : unrecorded(context, ended).keySet()) {
                entry(tag, ended).ifPresent(vote -> found.put(vote.digest(), vote));
            }
        }
        return List.copyOf(found.values());
    }

    /**
     * The entries that the ledger lacks when a change ends: signed decisions of all its rounds, and reviews that reject its last plan.
     *
     * @param reviews those of its pull request
     */
    public static List<Fact> atEnd(ChangeContext context, List<ForgeReview> reviews, Instant now) {
        ChangeStatus status = context.change().getStatus();
        List<Fact> facts =
                new ArrayList<>(new LateRejections(context, round -> Optional.empty(), now).before(status.round + 1));
        if (!reviews.isEmpty()) {
            PublishedRounds.read(context, status.plan.head)
                    .ifPresent(poll -> facts.addAll(RoundJudge.asNamed(
                                    context,
                                    poll,
                                    new RoundReviews(
                                            RoundReviews.rejections(
                                                    context,
                                                    reviews,
                                                    poll.template().round(),
                                                    poll.previewCommit()),
                                            Instant.parse(status.plan.publishedAt),
                                            true),
                                    Quorum.nobody(),
                                    now)
                            .reviews()
                            .stream()
                            .filter(seen -> seen.decision() == Decision.REJECT)
                            .toList()));
        }
        return facts;
    }

    /** The lifts that follow from the decisions on a change's last plan. */
    public static List<RejectionLifted> liftsAtEnd(ChangeContext context, RevisionChain chain) {
        return context.history().polls(context.uid()).reversed().stream()
                .limit(1)
                .flatMap(poll -> new RejectionRules(
                                new Rejections(context.history().proven()),
                                RoundScopes.scoped(context, poll),
                                chain,
                                () -> PlannedResources.NONE,
                                EditSearch.NONE,
                                context.settings().roster())
                        .due(ReviewAnswers.NONE).stream())
                .filter(lift -> !(lift.cause() instanceof RejectionLifted.Cause.Overruled))
                .toList();
    }

    /** A round's tags that may be rejections or withdrawals, and that the ledger lacks. */
    static Map<SignedTag, Dissent> unrecorded(ChangeContext context, int round) {
        Map<SignedTag, Dissent> found = new LinkedHashMap<>();
        for (SignedTag tag : context.repository().tags(context.refs(), RefNames.voteTags(context.id(), round))) {
            if (!context.history().recorded(context.uid(), round).votes().contains(Sha256.of(tag.raw()))) {
                Dissent.of(tag, context.id().toString(), context.settings().roster())
                        .ifPresent(dissent -> found.put(tag, dissent));
            }
        }
        return found;
    }

    private Optional<VoteRecorded> entry(SignedTag tag, int round) {
        return verified.apply(round)
                .or(() -> Dissent.previews(tag).stream()
                        .flatMap(preview -> PublishedRounds.read(context, preview).stream())
                        .filter(poll -> poll.template().round() == round)
                        .findFirst())
                .flatMap(poll -> new VoteVerifier(poll, context.settings().roster())
                                                .verify(tag, RoundFacts.asNamed(poll.template()), now)
                                        instanceof VoteCheck.Sound sound
                                && sound.vote().decision() != Decision.APPROVE
                        ? Optional.of(VoteRecorded.of(sound.vote(), poll, tag))
                        : Optional.empty());
    }
}
