package dev.holdpoint.forge.github;

import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.forge.MergeProblems;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the attestor can read the required checks. Each is a check run or a commit status, and needs that permission. */
record GitHubChecksAudit(GitHubApi api, String base) {
    private static final int RECENT_PULL_REQUESTS = 5;

    Optional<Problem> problem(GitHubBranch branch, ForgeSpec spec) {
        List<String> required = branch.requiredChecks().stream()
                .map(GitHubBranch.Check::name)
                .filter(name -> !name.equals(Forge.STATUS_NAME))
                .toList();
        if (required.isEmpty()) {
            return Optional.empty();
        }
        boolean runs = isReadable("/check-runs");
        boolean statuses = isReadable("/status");
        if (runs && statuses) {
            return Optional.empty();
        }
        boolean waits = MergeProblems.waitsForAll(spec);
        String message = "the attestor lacks "
                + (statuses
                        ? "Checks: read"
                        : runs ? "Commit statuses: read" : "Checks: read and Commit statuses: read")
                + ", so a change " + (waits ? "waits forever for" : "is applied despite")
                + " a required check that needs it";
        String remedy =
                "Grant that permission. A fine-grained token cannot read check runs, such as those of GitHub Actions: use a GitHub App or a classic token.";
        if (runs || (statuses && recentStatuses().containsAll(required))) {
            return Optional.of(new Problem(false, message, remedy));
        }
        return Optional.of(waits ? Problem.blocking(message, remedy) : Problem.unsafe(true, message, remedy));
    }

    private boolean isReadable(String list) {
        return api.get(api.repo + "/commits/" + RestClient.encode(base) + list + "?per_page=1", 403, 404, 422)
                        .status()
                != 403;
    }

    /** Many checks run only for pull requests. */
    private Set<String> recentStatuses() {
        Stream<String> heads = api
                .get(api.repo + "/pulls?state=all&sort=updated&direction=desc&per_page=" + RECENT_PULL_REQUESTS)
                .rows()
                .stream()
                .map(pull -> JsonFields.text(pull, "/head/sha"));
        return Stream.concat(Stream.of(RestClient.encode(base)), heads)
                .flatMap(ref -> api.allIfReadable(api.repo + "/commits/" + ref + "/status", "/statuses").stream())
                .flatMap(List::stream)
                .map(status -> JsonFields.text(status, "/context"))
                .collect(Collectors.toCollection(() -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
    }
}
