package dev.holdpoint.forge.gitlab;

import static dev.holdpoint.forge.gitlab.GitLabText.QUICK_ACTIONS;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.ForgeIssues;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Issues on GitLab, which runs quick actions in their descriptions. */
record GitLabIssues(GitLabProject project) implements ForgeIssues {
    @Override
    public Optional<Issue> get(long number) {
        RestClient.Response found = project.api().get(issues() + "/" + number, 404);
        if (!found.ok()) {
            // Lost access gives 404 too, and must not pass for a deleted issue. This throws then.
            project.api().get(issues() + "?per_page=1");
            return Optional.empty();
        }
        return Optional.of(found.body())
                .filter(json -> GitLabJson.author(json) == project.self() && !json.hasNonNull("moved_to_id"))
                .map(GitLabIssues::issue);
    }

    @Override
    public List<Issue> listOpen() {
        return project
                .api()
                .all(issues() + "?state=opened&order_by=created_at&sort=asc&author_id=" + project.self())
                .stream()
                .filter(json -> GitLabJson.author(json) == project.self())
                .map(GitLabIssues::issue)
                .toList();
    }

    @Override
    public Issue create(String title, String body) {
        return issue(project.api()
                .send("POST", issues(), Map.of("title", title, "description", QUICK_ACTIONS.escape(body)))
                .body());
    }

    @Override
    public Issue update(long number, String body, boolean open) {
        Map<String, String> edit =
                Map.of("description", QUICK_ACTIONS.escape(body), "state_event", open ? "reopen" : "close");
        return issue(project.api().send("PUT", issues() + "/" + number, edit).body());
    }

    private String issues() {
        return project.path() + "/issues";
    }

    private static Issue issue(JsonNode json) {
        return new Issue(
                JsonFields.number(json, "/iid"),
                JsonFields.text(json, "/web_url"),
                QUICK_ACTIONS.unescape(json.path("description").asText("")),
                JsonFields.text(json, "/state").equals("opened"));
    }
}
