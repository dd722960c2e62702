package dev.holdpoint.cli.follow;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FeedbackStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.VoteStatus;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what reviewers wrote about a change, and says how to answer a rejection. */
final class ChangeFeedback {
    private ChangeFeedback() {}

    static List<FeedbackStatus> of(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus())
                .map(it -> it.pullRequest)
                .map(it -> it.feedback)
                .orElse(List.of());
    }

    private static boolean isRejected(InfrastructureChange change) {
        return ChangeStanding.of(change) == ChangeStanding.needs_revision
                && (ChangeState.phase(change) == Phase.Rejected
                        || Stream.ofNullable(change.getStatus().members)
                                .flatMap(List::stream)
                                .anyMatch(member -> member.phase == Phase.Rejected));
    }

    /** Whether the review that rejected this round is not in the status yet. A signed tag comes with no review. */
    static boolean isDue(InfrastructureChange change) {
        if (!isRejected(change) || change.getStatus().pullRequest == null) {
            return false;
        }
        ChangeStatus status = change.getStatus();
        List<VoteStatus> rejections = Stream.ofNullable(status.votes)
                .flatMap(List::stream)
                .filter(vote -> "reject".equals(vote.decision))
                .toList();
        if (!rejections.isEmpty() && rejections.stream().allMatch(vote -> vote.review == null)) {
            return false;
        }
        // The pull request may also have the reviews of an earlier round or revision.
        Instant since = Instant.parse(
                        status.plan == null || status.plan.publishedAt == null
                                ? change.getMetadata().getCreationTimestamp()
                                : status.plan.publishedAt)
                .truncatedTo(ChronoUnit.SECONDS);
        return of(change).stream()
                .noneMatch(entry -> "request-changes".equals(entry.kind)
                        && entry.time != null
                        && !Instant.parse(entry.time).isBefore(since));
    }

    /** Empty unless the change is rejected. */
    static Optional<String> advice(InfrastructureChange change) {
        if (!isRejected(change)) {
            return Optional.empty();
        }
        Optional<String> revise = switch (ChangeOrigin.of(change)) {
            case ChangeOrigin.PullRequest pull ->
                Optional.of(pull.parent()
                        .map(parent -> "revise " + ChangeIds.of(parent) + ", which it is a part of.")
                        .orElse("push to the pull request's branch."));
            case ChangeOrigin.Branch(var git) ->
                git.commit == null ? Optional.of("push to " + git.ref + ".") : Optional.empty();
            case ChangeOrigin.Files inline ->
                Optional.of("edit the files and run `holdpoint propose --supersedes " + ChangeIds.of(change) + "`.");
            case ChangeOrigin.Unapplied unapplied -> Optional.empty();
            case ChangeOrigin.Base base -> Optional.empty();
        };
        return revise.map(how -> "To revise the change, " + how
                + (change.getStatus().pullRequest == null ? "" : " The revision continues on the same pull request.")
                + " The person who rejected must approve it, or others must overrule them.");
    }
}
