package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.VoteStatus;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.OrderReleases;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.PullRequestNotices;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Replies once to each review that counts for no plan. An edit of Holdpoint's comment would notify nobody. */
final class UncountedReviews {
    private UncountedReviews() {}

    /** @param shown the changes of the pull request's comment */
    static void answer(
            CommentCommands.Discussion discussion, List<InfrastructureChange> shown, CommentCommands commands) {
        List<Map<Long, String>> reasons = shown.stream()
                .map(change -> reasons(discussion, change, shown.size() == 1))
                .toList();
        reasons.getFirst().forEach((review, text) -> {
            if (reasons.stream().allMatch(other -> other.containsKey(review))) {
                commands.replyOnce(discussion, "<!-- holdpoint:review " + review + " -->\n", () -> text);
            }
        });
    }

    /** Replies to the rejections that the attestor did not read before it released an apply pod. */
    static void answerLate(
            CommentCommands.Discussion discussion, List<InfrastructureChange> shown, CommentCommands commands) {
        ChangeContext context = discussion.context();
        for (ForgeReview review : context.settings().countsReviews()
                ? ForgeReview.latest(
                        discussion.forge().reviews(discussion.pull().number()))
                : List.<ForgeReview>of()) {
            context.settings()
                    .roster()
                    .holderOf(review.account())
                    .filter(any -> review.decision() == Decision.REJECT)
                    .ifPresent(person -> {
                        long recorded = new Rejections(context.history().proven())
                                .entryOf(review)
                                .map(Entry::number)
                                .orElse(Long.MAX_VALUE);
                        List<InfrastructureChange> missed = shown.stream()
                                .filter(it -> person.mayVoteOn(ChangeGroup.stack(it))
                                        && OrderReleases.of(
                                                        context.history(),
                                                        it.getMetadata().getUid())
                                                .filter(release -> release.number() < recorded)
                                                .isPresent())
                                .toList();
                        if (!missed.isEmpty()) {
                            commands.replyOnce(
                                    discussion,
                                    "<!-- holdpoint:review " + review.id() + " -->\n",
                                    () -> PullRequestNotices.tooLate(
                                            person.name(),
                                            missed.stream()
                                                    .filter(it -> !ChangeProgress.of(it)
                                                            .hasEnded())
                                                    .map(it -> ChangeIds.of(it).toString())
                                                    .toList()));
                        }
                    });
        }
    }

    /** By review id. Accounts that are not on the roster get no reply. */
    private static Map<Long, String> reasons(
            CommentCommands.Discussion discussion, InfrastructureChange change, boolean alone) {
        ChangeStatus status = change.getStatus();
        Phase phase = ChangeGroup.phase(change);
        Roster roster = discussion.context().settings().roster();
        Map<Long, String> reasons = new TreeMap<>();
        if ((phase == Phase.AwaitingApproval || phase == Phase.Rejected)
                && (status.round.equals(status.countedRound) || status.outdatedSince != null)) {
            Stream.ofNullable(status.votes)
                    .flatMap(List::stream)
                    .filter(vote -> vote.review != null
                            && vote.finding != null
                            && roster.content().people().stream()
                                    .anyMatch(person -> person.name().equals(vote.person))
                            && (isOverridden(discussion, change, vote) || !isRecorded(discussion, vote.review)))
                    .forEach(vote -> reasons.put(vote.review, PullRequestNotices.uncounted(vote.person, vote.finding)));
        } else if (alone
                && (phase == Phase.Refused || phase == Phase.Drafted)
                && !Boolean.TRUE.equals(status.observed)) {
            for (ForgeReview review : ForgeReview.latest(
                    discussion.forge().reviews(discussion.pull().number()))) {
                roster.holderOf(review.account())
                        .filter(any -> review.decision() == Decision.APPROVE
                                && !review.dismissed()
                                && !isRecorded(discussion, review.id()))
                        .ifPresent(person -> reasons.put(
                                review.id(),
                                PullRequestNotices.uncounted(
                                        person.name(),
                                        phase == Phase.Refused
                                                ? "the change is refused, and nobody can approve it as it is"
                                                : "the change is a draft; approve it once it is marked ready")));
            }
        }
        return reasons;
    }

    private static boolean isOverridden(
            CommentCommands.Discussion discussion, InfrastructureChange change, VoteStatus vote) {
        ChangeStatus status = change.getStatus();
        return discussion
                        .context()
                        .history()
                        .recorded(change.getMetadata().getUid(), status.round)
                        .withdrawn()
                        .contains(vote.person)
                || Stream.ofNullable(status.rejections)
                        .flatMap(List::stream)
                        .anyMatch(it -> it.signed && it.blocks && it.person.equals(vote.person));
    }

    /** A review that the ledger has did count for a plan, if an earlier one. */
    private static boolean isRecorded(CommentCommands.Discussion discussion, long review) {
        return discussion.context().history().proven().stream()
                .anyMatch(entry -> entry.fact() instanceof ReviewWitnessed seen
                        && seen.review().pullRequest() == discussion.pull().number()
                        && seen.review().id() == review);
    }
}
