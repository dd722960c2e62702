package dev.holdpoint.forge.gitea;

import static dev.holdpoint.forge.http.JsonFields.field;
import static dev.holdpoint.forge.http.JsonFields.number;
import static dev.holdpoint.forge.http.JsonFields.text;
import static dev.holdpoint.forge.http.JsonFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.AddressText;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.ports.forge.Forge;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Reads Gitea's responses. A response that lacks a field on which an approval depends is an error, never a default. */
final class GiteaJson {
    /** The account of Gitea Actions, which is the only bot that the API marks. */
    private static final long ACTIONS_USER = -2;

    private GiteaJson() {}

    /** @param self the id of our own account */
    static Forge.PullRequest pullRequest(JsonNode json, long self) {
        boolean merged = json.path("merged").asBoolean();
        boolean sameRepository = json.at("/head/repo_id").equals(json.at("/base/repo_id"));
        Set<String> labels = new HashSet<>();
        json.path("labels").forEach(label -> labels.add(label.path("name").asText()));

        return new Forge.PullRequest(
                number(json, "/number"),
                text(json, "/html_url"),
                merged
                        ? PullRequestState.Merged
                        : text(json, "/state").equals("open") ? PullRequestState.Open : PullRequestState.Closed,
                // "ref" becomes refs/pull/N/head once the branch is deleted; "label" keeps its name.
                sameRepository ? text(json, "/head/label") : "",
                text(json, "/base/ref"),
                json.at("/user/id").asLong() == self,
                json.path("body").asText(""),
                labels,
                Optional.of(json.path("merge_commit_sha").asText(""))
                        .filter(sha -> merged && sha.matches("[0-9a-f]{40,64}")),
                text(json, "/title"),
                json.at("/head/sha").asText(""),
                json.at("/user/id").asLong(),
                json.path("draft").asBoolean(),
                json.at("/user/id").asLong() == ACTIONS_USER);
    }

    /**
     * Empty for a comment by a deleted account, or imported from another forge. Gitea's API shows an edit only by its time, in whole
     * seconds, so an edit within the second of the comment's creation is missed.
     */
    static Optional<Forge.UserComment> userComment(JsonNode json) {
        long author = json.at("/user/id").asLong();
        if (author <= 0 || !json.path("original_author").asText("").isEmpty()) {
            return Optional.empty();
        }
        Instant created = time(json, "/created_at");
        return Optional.of(new Forge.UserComment(
                number(json, "/id"),
                author,
                text(json, "/body"),
                created,
                !time(json, "/updated_at").equals(created)));
    }

    /** Empty for the other rows of the list: review requests, comments, drafts, and reviews by deleted accounts. */
    static Optional<ForgeReview> review(JsonNode json, String forge, long pullRequest) {
        Optional<Decision> decision = switch (text(json, "/state")) {
            case "APPROVED" -> Optional.of(Decision.APPROVE);
            case "REQUEST_CHANGES" -> Optional.of(Decision.REJECT);
            default -> Optional.empty();
        };
        long account = json.at("/user/id").asLong();
        return decision.filter(any -> account > 0)
                .map(it -> new ForgeReview(
                        new ForgeAccount(forge, account),
                        pullRequest,
                        number(json, "/id"),
                        it,
                        json.path("commit_id").asText(""),
                        time(json, "/submitted_at"),
                        field(json, "/dismissed", JsonNode::isBoolean).asBoolean(),
                        AddressText.inReview(json.path("body").asText(""))));
    }

    static JsonNode list(JsonNode json) {
        return field(json, "", node -> node.isArray() || node.isNull());
    }
}
