package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge.Comment;
import dev.holdpoint.ports.forge.Forge.UserComment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes the comments on pull requests on GitHub. */
record GitHubComments(GitHubApi api) {
    Optional<Comment> own(long number, Optional<Long> id, String marker) {
        long own = api.self();
        Stream<JsonNode> candidates = id.isPresent()
                ? Stream.of(api.get(api.repo + "/issues/comments/" + id.get(), 404))
                        .filter(RestClient.Response::ok)
                        .map(RestClient.Response::body)
                : allComments(number)
                        .filter(json -> json.path("body").asText("").startsWith(marker));
        return candidates
                .filter(json -> GitHubJson.user(json) == own)
                .findFirst()
                .map(GitHubJson::comment);
    }

    List<UserComment> byOthers(long number) {
        long own = api.self();
        return allComments(number)
                .filter(json -> GitHubJson.user(json) != own && GitHubJson.user(json) > 0)
                .map(json -> GitHubJson.userComment(json, isEdited(json)))
                .toList();
    }

    /** The two times of a comment that was never edited can differ by a second. Only GraphQL has the time of an edit. */
    private boolean isEdited(JsonNode comment) {
        Duration later =
                Duration.between(JsonFields.time(comment, "/created_at"), JsonFields.time(comment, "/updated_at"));
        if (!later.equals(Duration.ofSeconds(1))) {
            return !later.isZero();
        }
        return api.query(
                        "query($id: ID!) { node(id: $id) { ... on IssueComment { lastEditedAt } } }",
                        Map.of("id", JsonFields.text(comment, "/node_id")))
                .filter(data -> data.at("/node/lastEditedAt").isNull())
                .isEmpty();
    }

    private Stream<JsonNode> allComments(long number) {
        return api.all(api.repo + "/issues/" + number + "/comments").stream();
    }

    long write(long number, Optional<Long> id, String text) {
        RestClient.Response written = id.isPresent()
                ? api.write("PATCH", api.repo + "/issues/comments/" + id.get(), Map.of("body", text))
                : api.write("POST", api.repo + "/issues/" + number + "/comments", Map.of("body", text));
        return JsonFields.number(written.body(), "/id");
    }
}
