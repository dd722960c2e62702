package dev.holdpoint.forge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Stalled;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Reads Gitea's responses. A response that lacks a field on which an approval depends is an error, never a default. */
final class GiteaJson {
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
                        .filter(sha -> merged && sha.matches("[0-9a-f]{40,64}")));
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
                        field(json, "/dismissed", JsonNode::isBoolean).asBoolean()));
    }

    static long number(JsonNode json, String pointer) {
        return field(json, pointer, JsonNode::isIntegralNumber).asLong();
    }

    static JsonNode list(JsonNode json) {
        return field(json, "", node -> node.isArray() || node.isNull());
    }

    private static String text(JsonNode json, String pointer) {
        return field(json, pointer, JsonNode::isTextual).asText();
    }

    private static Instant time(JsonNode json, String pointer) {
        try {
            return OffsetDateTime.parse(text(json, pointer)).toInstant();
        } catch (DateTimeParseException e) {
            throw unexpected(pointer);
        }
    }

    private static JsonNode field(JsonNode json, String pointer, Predicate<JsonNode> fits) {
        JsonNode field = json.at(pointer);
        if (!fits.test(field)) {
            throw unexpected(pointer);
        }
        return field;
    }

    private static Stalled unexpected(String pointer) {
        return new Stalled("the forge's response has no usable " + (pointer.isEmpty() ? "list" : "field " + pointer)
                + "; check that spec.forge.type of the ChangeRepository names this forge's software");
    }
}
