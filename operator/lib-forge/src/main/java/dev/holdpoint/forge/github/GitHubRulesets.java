package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.ports.forge.ForgeAudit;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Reads a repository's rulesets once each, and tells whether this account may bypass them. */
final class GitHubRulesets {
    /** The start of a remedy. */
    static final String PAGE = "Open the repository's Settings, then Rules, Rulesets, and ";

    private final GitHubApi api;
    private final Map<Long, JsonNode> byId = new HashMap<>();

    GitHubRulesets(GitHubApi api) {
        this.api = api;
    }

    JsonNode get(long id) {
        return byId.computeIfAbsent(
                id, any -> api.get(api.repo + "/rulesets/" + id).body());
    }

    /** The ruleset of one of a branch's rules. */
    JsonNode of(JsonNode rule) {
        return get(JsonFields.number(rule, "/ruleset_id"));
    }

    ForgeAudit.Signatures signatures(GitHubBranch branch) {
        if (!branch.has(GitHubSignatures.RULE)) {
            return ForgeAudit.Signatures.NOT_SHOWN;
        }
        return branch.rules().stream()
                        .filter(rule -> type(rule).equals(GitHubSignatures.RULE))
                        .map(this::of)
                        .allMatch(ruleset -> ruleset.has("current_user_can_bypass") && !bindsMerges(ruleset))
                ? ForgeAudit.Signatures.BYPASSED
                : ForgeAudit.Signatures.REQUIRED;
    }

    static boolean bypassesPushes(JsonNode ruleset) {
        return Set.of("always", "exempt")
                .contains(ruleset.path("current_user_can_bypass").asText());
    }

    /** False also if GitHub does not tell. */
    static boolean bindsMerges(JsonNode ruleset) {
        return ruleset.path("current_user_can_bypass").asText().equals("never");
    }

    static String name(JsonNode ruleset) {
        return "the ruleset \"" + ruleset.path("name").asText() + "\"";
    }

    static String type(JsonNode rule) {
        return JsonFields.text(rule, "/type");
    }
}
