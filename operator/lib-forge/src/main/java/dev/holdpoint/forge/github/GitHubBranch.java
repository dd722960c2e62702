package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Unavailable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rules of one branch on GitHub, as a writer sees them.
 *
 * @param rules the active rules of all rulesets, the organization's included
 * @param classic the classic protection rule, of which a writer sees only the required checks
 */
record GitHubBranch(List<JsonNode> rules, JsonNode classic) {
    /** @param app the id of the App that must report it; 0 for any */
    record Check(String name, long app) {}

    /** @throws Unavailable if GitHub refuses to show the rules, which must not pass for a branch without any */
    static GitHubBranch read(GitHubApi api, String name) {
        List<JsonNode> rules = rules(api, name).orElse(List.of());
        RestClient.Response branch = api.get(api.repo + "/branches/" + RestClient.encode(name), 404);
        if (!branch.ok() && !branch.reason().startsWith("Branch not found")) {
            throw unreadable(name, branch);
        }
        return new GitHubBranch(rules, branch.body().path("protection"));
    }

    /** Empty if the repository's plan has no rulesets. */
    static Optional<List<JsonNode>> rules(GitHubApi api, String name) {
        return api.allIfReadable(api.repo + "/rules/branches/" + RestClient.encode(name), refusal -> {
            if (refusal.status() != 403 || !refusal.reason().startsWith("Upgrade to GitHub")) {
                throw unreadable(name, refusal);
            }
        });
    }

    /** An outage, because every credential that sees the repository may read its rules. */
    private static Unavailable unreadable(String name, RestClient.Response refusal) {
        return new Unavailable(
                "GitHub answers the request for the rules of " + name + " with HTTP " + refusal.status()
                        + " (" + refusal.message()
                        + "); Holdpoint retries. If this lasts, check that the role's App or token has access to the repository");
    }

    boolean hasClassic() {
        return classic.path("enabled").asBoolean();
    }

    boolean has(String type) {
        return parameters(type).findAny().isPresent();
    }

    /** Whether any rule of this type has this option turned on. */
    boolean has(String type, String option) {
        return parameters(type).anyMatch(parameters -> parameters.path(option).asBoolean());
    }

    /** By rulesets. */
    long requiredReviews() {
        return parameters("pull_request")
                .mapToLong(it -> it.path("required_approving_review_count").asLong())
                .max()
                .orElse(0);
    }

    Set<Check> requiredChecks() {
        Set<Check> checks = new LinkedHashSet<>();
        parameters("required_status_checks")
                .flatMap(it -> it.path("required_status_checks").valueStream())
                .forEach(it -> checks.add(new Check(
                        JsonFields.text(it, "/context"),
                        it.path("integration_id").asLong())));
        JsonNode required = classic.path("required_status_checks");
        if (hasClassic() && !required.path("enforcement_level").asText().equals("off")) {
            required.path("checks")
                    .forEach(it -> checks.add(new Check(
                            JsonFields.text(it, "/context"),
                            Math.max(0, it.path("app_id").asLong()))));
            if (required.path("checks").isEmpty()) {
                required.path("contexts").forEach(name -> checks.add(new Check(name.asText(), 0)));
            }
        }
        return checks;
    }

    /** The methods that the repository and every ruleset allow, in the order of GitHub's merge button. GitHub has no default. */
    List<String> mergeMethods(JsonNode repository) {
        return Stream.of("merge", "squash", "rebase")
                .filter(method -> repository
                        .path(method.equals("merge") ? "allow_merge_commit" : "allow_" + method + "_merge")
                        .asBoolean(true))
                .filter(method -> !method.equals("merge") || !has("required_linear_history"))
                .filter(method -> parameters("pull_request")
                        .map(it -> it.path("allowed_merge_methods"))
                        .allMatch(allowed -> allowed.isEmpty()
                                || allowed.valueStream()
                                        .anyMatch(it -> it.asText().equals(method))))
                .toList();
    }

    Stream<JsonNode> parameters(String type) {
        return rules.stream()
                .filter(rule -> JsonFields.text(rule, "/type").equals(type))
                .map(rule -> rule.path("parameters"));
    }
}
