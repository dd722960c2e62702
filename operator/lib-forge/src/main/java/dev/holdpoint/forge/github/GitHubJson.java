package dev.holdpoint.forge.github;

import static dev.holdpoint.forge.http.JsonFields.number;
import static dev.holdpoint.forge.http.JsonFields.text;
import static dev.holdpoint.forge.http.JsonFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.forge.Forge;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads GitHub's responses. */
final class GitHubJson {
    private GitHubJson() {}

    /** @param self the id of our own account */
    static Forge.PullRequest pullRequest(JsonNode json, long self) {
        // Lists have no field "merged", and an open pull request has the id of a test merge in "merge_commit_sha".
        boolean merged = json.path("merged_at").isTextual();
        PullRequestState unmerged =
                text(json, "/state").equals("open") ? PullRequestState.Open : PullRequestState.Closed;
        return new Forge.PullRequest(
                number(json, "/number"),
                text(json, "/html_url"),
                merged ? PullRequestState.Merged : unmerged,
                isFork(json) ? "" : text(json, "/head/ref"),
                text(json, "/base/ref"),
                user(json) == self,
                json.path("body").asText(""),
                json.path("labels")
                        .valueStream()
                        .map(label -> text(label, "/name"))
                        .collect(Collectors.toSet()),
                Optional.of(json.path("merge_commit_sha").asText(""))
                        .filter(sha -> merged && sha.matches("[0-9a-f]{40,64}")),
                text(json, "/title"),
                text(json, "/head/sha"),
                user(json),
                json.path("draft").asBoolean(),
                json.at("/user/type").asText().equals("Bot"));
    }

    /** A deleted fork has no {@code head.repo}. */
    static boolean isFork(JsonNode pullRequest) {
        return pullRequest.at("/head/repo/id").asLong() != number(pullRequest, "/base/repo/id");
    }

    /** The id of the author of a pull request, comment or review; 0 for a deleted account. */
    static long user(JsonNode json) {
        return json.at("/user/id").asLong();
    }

    static Forge.Comment comment(JsonNode json) {
        return new Forge.Comment(number(json, "/id"), json.path("body").asText(""));
    }

    static Forge.UserComment userComment(JsonNode json, boolean edited) {
        return new Forge.UserComment(
                number(json, "/id"), user(json), json.path("body").asText(""), time(json, "/created_at"), edited);
    }
}
