package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.UnmetRules;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks GitHub's rule for signed commits, which covers all commits of a pull request even if they are squashed. */
record GitHubSignatures(GitHubApi api) {
    static final String RULE = "required_signatures";

    List<UnmetRule> unmet(Forge.PullRequest pull, boolean declared, Predicate<String> byOperator) {
        GitHubBranch base = GitHubBranch.read(api, pull.base());
        if (!declared && !base.has(RULE) && !GitHubGraphQl.hasClassic(api, base, pull, "requiresSignatures")) {
            return List.of();
        }
        Optional<List<JsonNode>> commits = api.allIfReadable(
                api.repo + "/compare/" + RestClient.encode(pull.base()) + "..." + pull.headCommit(), "/commits");
        if (commits.isEmpty()) {
            return List.of(new UnmetRule(
                    UnmetRule.Kind.UNKNOWN,
                    "the commits' signatures cannot be read; give the attestor the permission Contents: read"));
        }
        List<String> unverified = commits.get().stream()
                .filter(commit -> !commit.at("/commit/verification/verified").asBoolean())
                .map(commit -> JsonFields.text(commit, "/sha"))
                .toList();
        List<UnmetRule> unmet =
                new ArrayList<>(UnmetRules.unverified(unverified, byOperator, UnmetRules.KEY_ON_ACCOUNT));
        if (new GitHubMerge(api).methods(pull, base).equals(List.of("rebase"))) {
            unmet.add(UnmetRules.UNSIGNED_REBASE);
        }
        return unmet;
    }
}
