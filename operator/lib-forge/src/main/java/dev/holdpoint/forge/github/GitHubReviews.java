package dev.holdpoint.forge.github;

import static dev.holdpoint.forge.http.JsonFields.number;
import static dev.holdpoint.forge.http.JsonFields.text;
import static dev.holdpoint.forge.http.JsonFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.approval.AddressText;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.forge.RemarkList;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.forge.Forge;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads a pull request's reviews and binds each to the commit that its reviewer saw. Keeps no state. */
final class GitHubReviews {
    private static final String APPROVED = "APPROVED";
    private static final String REJECTED = "CHANGES_REQUESTED";
    private static final String DISMISSED = "DISMISSED";

    /** How long an approval waits for GitHub's record of a push. */
    private static final Duration RECORD_DELAY = Duration.ofMinutes(5);

    private GitHubReviews() {}

    /** @param forge as the roster names it */
    static List<ForgeReview> read(GitHubApi api, String forge, long number) {
        String path = api.repo + "/pulls/" + number;
        List<JsonNode> rows = api.all(path + "/reviews").stream()
                .filter(row -> Set.of(APPROVED, REJECTED, DISMISSED).contains(text(row, "/state")))
                .filter(row ->
                        GitHubJson.user(row) > 0 && !text(row, "/user/type").equals("Bot"))
                .toList();
        if (rows.isEmpty()) {
            return List.of();
        }
        // Read after the reviews, so that a push which has moved one of them is not missed.
        RestClient.Response pullRequest = api.get(path);
        String head = text(pullRequest.body(), "/head/sha");
        Optional<GitHubPushes> readable = GitHubPushes.of(api, pullRequest.body());
        GitHubPushes pushes = readable.orElse(new GitHubPushes(List.of(), head));
        if (readable.isPresent() && !pushes.isCurrent() && mayWait(rows, head, pullRequest.requiredDate())) {
            throw new Lagging("GitHub does not list the push of commit " + head + " yet; Holdpoint retries");
        }
        Set<Long> rejections = dismissedRejections(api, number, rows);
        return rows.stream()
                .map(row -> review(row, rejections.contains(number(row, "/id")), pushes, forge, number))
                .toList();
    }

    /** A dismissed review no longer shows its decision; the event of its dismissal does. */
    private static Set<Long> dismissedRejections(GitHubApi api, long number, List<JsonNode> rows) {
        return rows.stream().noneMatch(row -> text(row, "/state").equals(DISMISSED))
                ? Set.of()
                : api.all(api.repo + "/issues/" + number + "/events").stream()
                        .filter(event ->
                                event.at("/dismissed_review/state").asText("").equalsIgnoreCase(REJECTED))
                        .map(event -> number(event, "/dismissed_review/review_id"))
                        .collect(Collectors.toSet());
    }

    /** The texts of the submitted reviews, and their line comments. GitHub shows a draft's comments only to its author. */
    static List<Forge.Remark> remarks(GitHubApi api, long number) {
        String path = api.repo + "/pulls/" + number;
        List<Forge.Remark> remarks = new ArrayList<>();
        Map<Long, Instant> submitted = new HashMap<>();
        for (JsonNode row : api.all(path + "/reviews")) {
            if (!text(row, "/state").equals("PENDING")) {
                Forge.Remark.Kind kind = switch (text(row, "/state")) {
                    case APPROVED -> Forge.Remark.Kind.APPROVAL;
                    case REJECTED -> Forge.Remark.Kind.REQUEST_CHANGES;
                    default -> Forge.Remark.Kind.COMMENT;
                };
                submitted.put(number(row, "/id"), time(row, "/submitted_at"));
                remarks.add(RemarkList.text(
                        GitHubJson.user(row), kind, row.path("body").asText(""), time(row, "/submitted_at")));
            }
        }
        for (JsonNode row : submitted.isEmpty() ? List.<JsonNode>of() : api.all(path + "/comments")) {
            remarks.add(RemarkList.onLine(
                    GitHubJson.user(row),
                    text(row, "/path"),
                    List.of(row.path("original_line"), row.path("line")),
                    text(row, "/body"),
                    submitted.getOrDefault(row.path("pull_request_review_id").asLong(), time(row, "/created_at"))));
        }
        return remarks;
    }

    /** No activity announces a late record, so a recent approval needs a retry. A rejection never waits. */
    private static boolean mayWait(List<JsonNode> rows, String head, Instant now) {
        return rows.stream().noneMatch(row -> text(row, "/state").equals(REJECTED))
                && rows.stream()
                        .anyMatch(row -> text(row, "/state").equals(APPROVED)
                                && row.path("commit_id").asText("").equals(head)
                                && time(row, "/submitted_at").plus(RECORD_DELAY).isAfter(now));
    }

    private static ForgeReview review(
            JsonNode row, boolean wasRejection, GitHubPushes pushes, String forge, long number) {
        String state = text(row, "/state");
        String named = row.path("commit_id").asText("");
        Instant submitted = time(row, "/submitted_at");
        boolean rejects = wasRejection || state.equals(REJECTED);
        return new ForgeReview(
                new ForgeAccount(forge, GitHubJson.user(row)),
                number,
                number(row, "/id"),
                rejects ? Decision.REJECT : Decision.APPROVE,
                rejects ? pushes.rejected(named, submitted) : pushes.approved(named, submitted),
                submitted,
                state.equals(DISMISSED),
                AddressText.inReview(row.path("body").asText("")));
    }
}
