package dev.holdpoint.forge.gitlab;

import static dev.holdpoint.forge.gitlab.GitLabJson.author;
import static dev.holdpoint.forge.gitlab.GitLabJson.created;
import static dev.holdpoint.forge.http.JsonFields.number;
import static dev.holdpoint.forge.http.JsonFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.AddressText;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reviews of a merge request at one moment. GitLab's approvals name no commit and may survive a push, so the commit is the one
 * that was the head when the person clicked. A review has no id either, and gets its time in milliseconds as one.
 */
final class GitLabReviews {
    /** A version is dated before GitLab shows it, and a click this soon after a push was meant for the previous head. */
    private static final Duration TOO_SOON = Duration.ofSeconds(5);

    /** Values of {@code detailed_merge_status} during which GitLab may be about to remove approvals. */
    private static final Set<String> SYNCING = Set.of("preparing", "checking", "approvals_syncing");

    static final String APPROVED = "approved this merge request";
    private static final String REVOKED = "unapproved this merge request";
    static final String REJECTED = "requested changes";

    private final GitLabProject project;
    private final JsonNode mergeRequest;
    private final List<JsonNode> notes;
    private final List<JsonNode> approvals;
    private final GitLabVersions versions;

    /**
     * The order of the requests matters: an approval must be younger than every revocation that was read, and every version that
     * is older than an approval must be known.
     *
     * @throws Unavailable while GitLab is still processing a push
     */
    GitLabReviews(GitLabProject project, long number) {
        RestClient api = project.api();
        String path = project.mergeRequest(number);
        this.project = project;
        mergeRequest = api.get(path).body();
        notes = project.systemNotes(number);
        approvals = GitLabJson.list(api.get(path + "/approvals").body(), "/approved_by");
        if (GitLabJson.state(mergeRequest) == PullRequestState.Open && (isSyncing() || lagsBehindBranch())) {
            throw new Lagging("GitLab is still processing a push to merge request !" + number
                    + "; Holdpoint retries. If this stays, ask GitLab's administrator to check its background jobs");
        }
        versions = GitLabVersions.of(api.all(path + "/versions"));
    }

    private boolean isSyncing() {
        return !approvals.isEmpty()
                && SYNCING.contains(mergeRequest.path("detailed_merge_status").asText(""));
    }

    private boolean lagsBehindBranch() {
        if (GitLabJson.isFork(mergeRequest)) {
            return false;
        }
        RestClient.Response branch = project.api().get(project.branch(text(mergeRequest, "/source_branch")), 404);
        return branch.ok() && !text(branch.body(), "/commit/id").equals(head());
    }

    String head() {
        return GitLabJson.head(mergeRequest);
    }

    /** The ids of the accounts that are asked for a review. */
    List<Long> reviewers() {
        return mergeRequest
                .path("reviewers")
                .valueStream()
                .map(user -> number(user, "/id"))
                .toList();
    }

    /** Current approvals, requests for changes, and approvals that were revoked or reset. None is a bot's. */
    List<ForgeReview> all() {
        List<ForgeReview> reviews = new ArrayList<>();
        List<Forge.UserComment> comments = approvals.isEmpty()
                ? List.of()
                : project.userNotes(number(mergeRequest, "/iid"))
                        .map(GitLabJson::userComment)
                        .toList();
        approvals.forEach(approval -> reviews.add(withText(approval(approval), comments)));
        notes(REJECTED).forEach(note -> reviews.add(review(note, Decision.REJECT, false)));
        // A background job writes this note. It can be dated after a later rejection, which it must not replace.
        Set<Long> listed = reviews.stream().map(it -> it.account().id()).collect(Collectors.toSet());
        notes(APPROVED)
                .filter(note -> !listed.contains(author(note)))
                .forEach(note -> reviews.add(review(note, Decision.APPROVE, true)));
        return reviews.stream()
                .filter(review -> project.isPerson(review.account().id()))
                .sorted(Comparator.comparingLong(ForgeReview::id))
                .toList();
    }

    /** An approval has no text on GitLab. Its text is what the approver commented, and nobody edited, while its commit was the head. */
    private ForgeReview withText(ForgeReview approval, List<Forge.UserComment> comments) {
        return approval.withTyped(comments.stream()
                .filter(comment -> comment.author() == approval.account().id() && !comment.edited())
                .filter(comment -> versions.headAt(comment.created()).equals(approval.commit()))
                .flatMap(comment -> AddressText.inReview(comment.text()).stream())
                .collect(Collectors.toSet()));
    }

    /** The user names, by id, of the accounts whose approval GitLab shows although it is for another head, or too old. */
    Map<Long, String> outdatedApprovers(Optional<Instant> renewBefore) {
        return approvals.stream()
                .filter(approval -> isOutdated(approval(approval), renewBefore))
                .collect(Collectors.toMap(it -> number(it, "/user/id"), it -> text(it, "/user/username")));
    }

    private boolean isOutdated(ForgeReview approval, Optional<Instant> renewBefore) {
        return !approval.commit().equals(head())
                || renewBefore
                        .filter(Instant.ofEpochMilli(approval.id())::isBefore)
                        .isPresent();
    }

    int approvalCount() {
        return approvals.size();
    }

    private ForgeReview approval(JsonNode approval) {
        long account = number(approval, "/user/id");
        if (approval.hasNonNull("approved_at")) {
            Instant given = JsonFields.time(approval, "/approved_at");
            return review(account, Decision.APPROVE, versions.headBetween(given.minus(TOO_SOON), given), given, false);
        }
        // Older releases give no time. The approval's note may be written after a later push, so it proves nothing.
        Instant earliest = notes(REVOKED)
                .filter(note -> author(note) == account)
                .map(GitLabJson::created)
                .max(Comparator.naturalOrder())
                .orElse(created(mergeRequest));
        return review(
                account,
                Decision.APPROVE,
                versions.headBetween(earliest.minus(TOO_SOON), Instant.MAX),
                earliest,
                false);
    }

    /** No margin here: a rejection in doubt stops the newer head. */
    private ForgeReview review(JsonNode note, Decision decision, boolean dismissed) {
        Instant given = created(note);
        return review(author(note), decision, versions.headAt(given), given, dismissed);
    }

    private ForgeReview review(long account, Decision decision, String commit, Instant given, boolean dismissed) {
        return new ForgeReview(
                new ForgeAccount(project.address().forge(), account),
                number(mergeRequest, "/iid"),
                given.toEpochMilli(),
                decision,
                commit,
                given.truncatedTo(ChronoUnit.SECONDS),
                dismissed);
    }

    private Stream<JsonNode> notes(String body) {
        return notes.stream().filter(note -> text(note, "/body").equals(body));
    }
}
