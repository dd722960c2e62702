package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.MergeResults;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge.MergeResult;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.util.Map;
import java.util.Optional;

/** Merges a merge request through GitLab's API. The project's merge method applies by itself; only squashing is a choice. */
record GitLabMerge(GitLabProject project) {
    MergeResult merge(long number, String head, String title, String body) {
        RestClient api = project.api();
        String path = project.mergeRequest(number);
        JsonNode before = api.get(path).body();
        Optional<MergeResult> known = settled(before, head);
        if (known.isPresent()) {
            return known.get();
        }
        JsonNode settings = api.get(project.path()).body();
        if (settings.path("merge_trains_enabled").asBoolean()) {
            return new MergeResult.Refused("the project has merge trains, which Holdpoint does not use");
        }
        boolean squash = switch (settings.path("squash_option").asText()) {
            case "always", "default_on" -> true;
            case "never" -> false;
            default -> before.path("squash").asBoolean();
        };
        String message = GitLabText.CLOSING_WORDS.escape(title + " (!" + number + ")\n\n" + body);
        RestClient.Response response = api.send(
                "PUT",
                path + "/merge",
                Map.of(
                        "sha",
                        head,
                        "squash",
                        squash,
                        "merge_commit_message",
                        message,
                        "squash_commit_message",
                        message),
                400,
                401,
                403,
                405,
                406,
                409,
                422);
        JsonNode after = api.get(path).body();
        return settled(after, head).orElseGet(() -> unmerged(response, after));
    }

    private Optional<MergeResult> settled(JsonNode mergeRequest, String head) {
        return MergeResults.settled(GitLabJson.pullRequest(mergeRequest, project), head);
    }

    /** GitLab's response only says "Method Not Allowed". The merge request has the reason. */
    private static MergeResult unmerged(RestClient.Response response, JsonNode mergeRequest) {
        String status = mergeRequest.path("detailed_merge_status").asText("mergeable");
        String error = mergeRequest.path("merge_error").asText("");
        if (response.status() == 401 || response.status() == 403) {
            return new MergeResult.Refused("the operator's account may not merge into "
                    + mergeRequest.path("target_branch").asText() + " (" + response.reason() + ")");
        }
        if (status.equals("ci_still_running")) {
            return new MergeResult.NotYet("the pipeline is still running");
        }
        // A 405 for a mergeable request means that the obstacle has just ended.
        if (response.ok()
                || GitLabRules.COMPUTING.contains(status)
                || mergeRequest.path("state").asText().equals("locked")
                || (status.equals("mergeable") && response.status() == 405)) {
            return new MergeResult.NotYet(UnmetRule.CHECKING.text());
        }
        if (!status.equals("mergeable")) {
            return new MergeResult.Refused(GitLabRules.obstacle(status).text());
        }
        return error.isEmpty() ? MergeResults.refused(response) : new MergeResult.Refused(error);
    }
}
