package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.UnmetRules;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the required checks that a commit has not passed on GitHub. */
record GitHubChecks(GitHubApi api, String commit) {
    private static final Set<String> PASSED = Set.of("success", "neutral", "skipped");

    List<UnmetRule> unmet(GitHubBranch base) {
        List<GitHubBranch.Check> required = base.requiredChecks().stream()
                .filter(check -> !check.name().equals(Forge.STATUS_NAME))
                .toList();
        if (required.isEmpty()) {
            return List.of();
        }
        String path = api.repo + "/commits/" + commit;
        Optional<List<JsonNode>> runs = api.allIfReadable(path + "/check-runs", "/check_runs");
        Optional<List<JsonNode>> statuses = api.allIfReadable(path + "/status", "/statuses");
        return required.stream()
                .flatMap(check -> check(check, runs, statuses).stream())
                .distinct()
                .toList();
    }

    /** If a check run and a status have the same name, both must pass. */
    private Optional<UnmetRule> check(
            GitHubBranch.Check check, Optional<List<JsonNode>> runs, Optional<List<JsonNode>> statuses) {
        List<JsonNode> attempts = latestAttempts(check, runs.orElse(List.of()));
        Optional<List<JsonNode>> current = withoutSuperseded(attempts);
        List<String> states = current.orElse(attempts).stream()
                .map(GitHubChecks::result)
                .collect(Collectors.toCollection(ArrayList::new));
        statuses.orElse(List.of()).stream()
                .filter(status -> status.path("context").asText().equalsIgnoreCase(check.name()))
                .forEach(status -> states.add(JsonFields.text(status, "/state")));
        if (states.isEmpty() && (runs.isEmpty() || statuses.isEmpty())) {
            return Optional.of(UnmetRules.unreadable(
                    check.name(),
                    runs.isEmpty()
                            ? "give the attestor the permission Checks: read, which a fine-grained token cannot have"
                            : "give the attestor the permission Commit statuses: read"));
        }
        if (states.isEmpty()) {
            return Optional.of(UnmetRules.missing(check.name()));
        }
        states.removeAll(PASSED);
        if (states.isEmpty()) {
            return Optional.empty();
        }
        if (states.stream().allMatch("pending"::equals)) {
            return Optional.of(UnmetRules.pending(check.name()));
        }
        UnmetRule failed = UnmetRules.failed(check.name());
        return Optional.of(
                current.isEmpty() && hasPassed(attempts.getFirst())
                        ? new UnmetRule(
                                failed.kind(),
                                failed.text()
                                        + " in an earlier run: push a commit, or give the operator and the attestor the permission Actions: read, so that a workflow's newest run counts")
                        : failed);
    }

    /**
     * Each workflow run has a check suite, and counts with its latest attempt. A run that was cancelled in favour of a later one does
     * not count.
     */
    private static List<JsonNode> latestAttempts(GitHubBranch.Check check, List<JsonNode> runs) {
        List<JsonNode> newestFirst = runs.stream()
                .filter(run -> run.path("name").asText().equals(check.name()))
                .filter(run -> check.app() == 0 || run.at("/app/id").asLong() == check.app())
                .sorted(Comparator.comparingLong(run -> -JsonFields.number(run, "/id")))
                .toList();
        Set<Long> suites = new HashSet<>();
        List<JsonNode> attempts = new ArrayList<>();
        for (JsonNode run : newestFirst) {
            if (suites.add(suite(run)) && (attempts.isEmpty() || !result(run).equals("cancelled"))) {
                attempts.add(run);
            }
        }
        return attempts;
    }

    /**
     * Editing a pull request can start a workflow again on the same commit, and GitHub then counts the newer run. A skipped job
     * has tested nothing, so it replaces no result. Empty if that matters
     * and the credential may not read workflow runs.
     */
    private Optional<List<JsonNode>> withoutSuperseded(List<JsonNode> newestFirst) {
        if (newestFirst.stream().skip(1).allMatch(GitHubChecks::hasPassed)) {
            return Optional.of(newestFirst);
        }
        return api.allIfReadable(api.repo + "/actions/runs?head_sha=" + commit, "/workflow_runs")
                .map(workflows -> {
                    Map<Long, Trigger> bySuite = new HashMap<>();
                    workflows.forEach(it -> bySuite.put(
                            it.path("check_suite_id").asLong(-1),
                            new Trigger(
                                    JsonFields.number(it, "/workflow_id"),
                                    JsonFields.text(it, "/event"),
                                    it.path("head_branch").asText())));
                    Set<Trigger> seen = new HashSet<>();
                    return newestFirst.stream()
                            .filter(run -> !bySuite.containsKey(suite(run))
                                    || result(run).equals("skipped")
                                    || seen.add(bySuite.get(suite(run))))
                            .toList();
                });
    }

    private record Trigger(long workflow, String event, String branch) {}

    private static long suite(JsonNode run) {
        return run.at("/check_suite/id").asLong();
    }

    private static boolean hasPassed(JsonNode run) {
        return PASSED.contains(result(run));
    }

    private static String result(JsonNode run) {
        return run.path("status").asText().equals("completed")
                ? run.path("conclusion").asText()
                : "pending";
    }
}
