package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.ForgeIssues;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Issues on GitHub, whose issue endpoints return pull requests too. */
record GitHubIssues(GitHubApi api) implements ForgeIssues {
    @Override
    public Optional<Issue> get(long number) {
        // 301: moved to another repository. 410: deleted.
        RestClient.Response found = api.get(api.repo + "/issues/" + number, 301, 404, 410);
        if (!found.ok()) {
            // Lost access gives 404 too, and must not pass for a deleted issue. This throws then.
            api.get(api.repo + "/issues?per_page=1");
            return Optional.empty();
        }
        return Optional.of(found.body()).filter(this::isOwn).map(GitHubIssues::issue);
    }

    @Override
    public List<Issue> listOpen() {
        String login = api.app()
                .map(app -> app.identity().slug() + "[bot]")
                .orElseGet(() -> JsonFields.text(api.user().body(), "/login"));
        return api
                .all(api.repo + "/issues?state=open&sort=created&direction=asc&creator=" + RestClient.encode(login))
                .stream()
                .filter(this::isOwn)
                .map(GitHubIssues::issue)
                .toList();
    }

    @Override
    public Issue create(String title, String body) {
        return issue(api.write("POST", api.repo + "/issues", Map.of("title", title, "body", body))
                .body());
    }

    @Override
    public Issue update(long number, String body, boolean open) {
        Map<String, String> edit = Map.of("body", body, "state", open ? "open" : "closed");
        return issue(api.write("PATCH", api.repo + "/issues/" + number, edit).body());
    }

    private boolean isOwn(JsonNode json) {
        return GitHubJson.user(json) == api.self() && !json.hasNonNull("pull_request");
    }

    private static Issue issue(JsonNode json) {
        return new Issue(
                JsonFields.number(json, "/number"),
                JsonFields.text(json, "/html_url"),
                json.path("body").asText(""),
                JsonFields.text(json, "/state").equals("open"));
    }
}
