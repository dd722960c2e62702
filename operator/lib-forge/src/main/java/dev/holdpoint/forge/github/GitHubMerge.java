package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.MergeResults;
import dev.holdpoint.forge.UnmetRules;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.MergeResult;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Merges a pull request through GitHub's API. */
record GitHubMerge(GitHubApi api) {
    /** Refusals that end by themselves. GitHub can take a moment to see the status that was just set. */
    private static final Pattern PASSING =
            Pattern.compile("(?i)base branch was modified|merge already in progress|status check \"" + Forge.STATUS_NAME
                    + "\" is (?:expected|pending|in progress|queued)");

    MergeResult merge(long number, String head, String title, String body, boolean mayRebase) {
        String path = api.repo + "/pulls/" + number;
        Forge.PullRequest pull = GitHubJson.pullRequest(api.get(path).body(), api.self());
        return MergeResults.settled(pull, head).orElseGet(() -> {
            GitHubBranch base = GitHubBranch.read(api, pull.base());
            if (base.has("merge_queue")) {
                return new MergeResult.Refused("the base branch has a merge queue, which Holdpoint does not use");
            }
            List<String> allowed = methods(pull, base);
            Optional<String> method = allowed.stream()
                    .filter(it -> mayRebase || !it.equals("rebase"))
                    .findFirst();
            if (method.isEmpty()) {
                return allowed.isEmpty()
                        ? new MergeResult.Refused(
                                "the repository's settings and the base branch's rules allow no common merge method")
                        : MergeResult.NO_REBASE;
            }
            Map<String, String> request = Map.of(
                    "sha",
                    head,
                    "merge_method",
                    method.get(),
                    "commit_title",
                    title + " (#" + number + ")",
                    "commit_message",
                    body);
            return bypassed(pull, base).orElseGet(() -> send(path, head, request));
        });
    }

    /** GitHub applies an account's bypass without being asked, so the rules are checked here instead. */
    private Optional<MergeResult> bypassed(Forge.PullRequest pull, GitHubBranch base) {
        GitHubRulesets rulesets = new GitHubRulesets(api);
        boolean mayBypass = !base.rules().stream().map(rulesets::of).allMatch(GitHubRulesets::bindsMerges);
        List<UnmetRule> unmet = mayBypass
                ? new GitHubRules(api)
                        .unmet(pull).stream()
                                .filter(rule -> rule.kind() != UnmetRule.Kind.UNKNOWN && !rule.isAdvisory())
                                .toList()
                : List.of();
        return unmet.isEmpty() ? Optional.empty() : Optional.of(new MergeResult.Refused(UnmetRules.join(unmet)));
    }

    List<String> methods(Forge.PullRequest pull, GitHubBranch base) {
        boolean linear = GitHubGraphQl.hasClassic(api, base, pull, "requiresLinearHistory");
        return base.mergeMethods(api.get(api.repo).body()).stream()
                .filter(method -> !linear || !method.equals("merge"))
                .toList();
    }

    private MergeResult send(String path, String head, Map<String, String> request) {
        RestClient.Response response = api.write("PUT", path + "/merge", request, 403, 405, 409, 422);
        if (response.ok()) {
            return new MergeResult.Merged(JsonFields.text(response.body(), "/sha"));
        }
        JsonNode now = api.get(path).body();
        return MergeResults.settled(GitHubJson.pullRequest(now, api.self()), head)
                .orElseGet(() -> {
                    // After a 409, the next read shows the new head, or the branch was only being updated.
                    boolean busy = response.status() == 409
                            || !now.path("mergeable").isBoolean()
                            || PASSING.matcher(response.reason()).find();
                    return busy ? new MergeResult.NotYet(response.reason()) : MergeResults.refused(response);
                });
    }
}
