package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.ForgeIssues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Issues on Gitea and Forgejo.
 *
 * @param self the id of our account
 * @param pages reads every page of a list
 */
record GiteaIssues(RestClient api, String repo, LongSupplier self, Function<String, List<JsonNode>> pages)
        implements ForgeIssues {
    @Override
    public Optional<Issue> get(long number) {
        RestClient.Response found = api.get(repo + "/issues/" + number, 404);
        if (!found.ok()) {
            // Lost access gives 404 too, and must not pass for a deleted issue. This throws then.
            api.get(repo + "/issues?type=issues&limit=1");
            return Optional.empty();
        }
        return Optional.of(found.body()).filter(this::isOwn).map(GiteaIssues::issue);
    }

    @Override
    public List<Issue> listOpen() {
        String login = JsonFields.text(api.get("/user").body(), "/login");
        return pages.apply(repo + "/issues?type=issues&state=open&created_by=" + RestClient.encode(login)).stream()
                .filter(this::isOwn)
                .map(GiteaIssues::issue)
                .toList();
    }

    @Override
    public Issue create(String title, String body) {
        return issue(api.send("POST", repo + "/issues", Map.of("title", title, "body", body))
                .body());
    }

    @Override
    public Issue update(long number, String body, boolean open) {
        return issue(
                api.send("PATCH", repo + "/issues/" + number, Map.of("body", body, "state", open ? "open" : "closed"))
                        .body());
    }

    private boolean isOwn(JsonNode json) {
        return json.at("/user/id").asLong() == self.getAsLong() && !json.hasNonNull("pull_request");
    }

    private static Issue issue(JsonNode json) {
        return new Issue(
                JsonFields.number(json, "/number"),
                JsonFields.text(json, "/html_url"),
                json.path("body").asText(""),
                JsonFields.text(json, "/state").equals("open"));
    }
}
