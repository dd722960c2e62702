package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.MergeResults;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.forge.Forge.MergeResult;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Merges a pull request through Gitea's API.
 *
 * @param repo the repository's API path
 */
record GiteaMerge(RestClient api, String repo, GiteaConflicts conflicts) {
    static final String FAST_FORWARD = "fast-forward-only";

    /** Each merge style with the setting that allows it, in the order of Gitea's merge button. */
    private static final List<Map.Entry<String, String>> STYLES = List.of(
            Map.entry("merge", "allow_merge_commits"),
            Map.entry("rebase", "allow_rebase"),
            Map.entry("rebase-merge", "allow_rebase_explicit"),
            Map.entry("squash", "allow_squash_merge"),
            Map.entry(FAST_FORWARD, "allow_fast_forward_only_merge"));

    /** The repository's default style, or the first allowed one: Gitea keeps a default that is no longer allowed. */
    static Optional<String> style(JsonNode repository, boolean mayRebase) {
        List<String> allowed = STYLES.stream()
                .filter(style -> repository.path(style.getValue()).asBoolean())
                .map(Map.Entry::getKey)
                .filter(style -> mayRebase || !style.startsWith("rebase"))
                .toList();
        return Optional.of(repository.path("default_merge_style").asText())
                .filter(allowed::contains)
                .or(() -> allowed.stream().findFirst());
    }

    MergeResult merge(long number, String head, String title, String body, boolean mayRebase) {
        String path = repo + "/pulls/" + number;
        Supplier<JsonNode> settings = Concurrently.start(() -> api.get(repo).body());
        Optional<MergeResult> known = known(path, head);
        if (known.isPresent()) {
            return known.get();
        }
        JsonNode repository = settings.get();
        Optional<String> style = style(repository, mayRebase);
        if (style.isEmpty()) {
            return style(repository, true).isEmpty()
                    ? new MergeResult.Refused("the repository allows no merge style")
                    : MergeResult.NO_REBASE;
        }
        RestClient.Response response = api.send(
                "POST",
                path + "/merge",
                Map.of(
                        "Do",
                        style.get(),
                        "head_commit_id",
                        head,
                        "MergeTitleField",
                        title + " (#" + number + ")",
                        "MergeMessageField",
                        body),
                403,
                405,
                409,
                422,
                423);
        return known(path, head).orElseGet(() -> {
            boolean busy =
                    response.ok() || response.reason().matches("(?i).*(try again later|merge push out of date).*");
            return busy ? new MergeResult.NotYet(UnmetRule.CHECKING.text()) : MergeResults.refused(response);
        });
    }

    private Optional<MergeResult> known(String path, String head) {
        JsonNode pull = api.get(path).body();
        return MergeResults.settled(GiteaJson.pullRequest(pull, 0), head).or(() -> switch (conflicts.of(pull)) {
            case NONE -> Optional.empty();
            case CHECKING -> Optional.of(new MergeResult.NotYet(UnmetRule.CHECKING.text()));
            case CONFLICT -> Optional.of(new MergeResult.Refused(UnmetRule.CONFLICT.text()));
        });
    }
}
