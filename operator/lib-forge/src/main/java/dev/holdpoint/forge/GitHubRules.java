package dev.holdpoint.forge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Forge.UnmetRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds a pull request's unmet rules on GitHub. GitHub's own verdict, {@code mergeable_state}, is always "blocked" while Holdpoint's
 * status is pending, so each rule is checked here. All requests are conditional, except one GraphQL query if reviews matter.
 */
record GitHubRules(GitHubApi api) {
    static final UnmetRule UNREADABLE_REVIEWS = new UnmetRule(
            UnmetRule.Kind.UNKNOWN,
            "the required reviews cannot be read; give the attestor the permissions Pull requests: read and Contents: read");

    private static final Set<String> PASSED = Set.of("success", "neutral", "skipped");

    List<UnmetRule> unmet(Forge.PullRequest pull) {
        Supplier<JsonNode> current = Concurrently.start(
                () -> api.get(api.repo + "/pulls/" + pull.number()).body());
        GitHubBranch base = GitHubBranch.read(api, pull.base());
        List<UnmetRule> unmet = new ArrayList<>(checks(base, pull.headCommit()));
        if (base.hasClassic() || base.has("pull_request") || hasRejection(pull.number())) {
            unmet.addAll(GitHubGraphQl.read(api, pull.number())
                    .map(facts -> reviews(base, facts))
                    .orElse(List.of(UNREADABLE_REVIEWS)));
        }
        JsonNode now = current.get();
        if (now.path("draft").asBoolean()) {
            unmet.add(UnmetRules.DRAFT);
        }
        if (!now.path("mergeable").asBoolean()) {
            unmet.add(now.path("mergeable").isBoolean() ? UnmetRules.CONFLICT : UnmetRule.CHECKING);
        }
        if (now.path("mergeable_state").asText().equals("behind")
                || (base.has("required_status_checks", "strict_required_status_checks_policy") && isBehind(pull))) {
            unmet.add(UnmetRule.OUTDATED);
        }
        if (!JsonFields.text(now, "/head/sha").equals(pull.headCommit())) {
            unmet.add(UnmetRule.OTHER_HEAD);
        }
        return unmet;
    }

    RequiredReviews requiredReviews(Forge.PullRequest pull) {
        return GitHubGraphQl.read(api, pull.number())
                .map(facts -> new RequiredReviews(
                        required(GitHubBranch.read(api, pull.base()), facts),
                        api.all(api.repo + "/pulls/" + pull.number() + "/reviews").stream()
                                .filter(review -> facts.writersWho("APPROVED")
                                        .contains(review.at("/user/login").asText()))
                                .map(GitHubJson::user)
                                .collect(Collectors.toSet())))
                .orElse(new RequiredReviews(0, Set.of()));
    }

    private static long required(GitHubBranch base, GitHubGraphQl facts) {
        return Math.max(
                base.requiredReviews(),
                facts.classic("requiredApprovingReviewCount").asLong());
    }

    private boolean isBehind(Forge.PullRequest pull) {
        String range = GitHubApi.encode(pull.base()) + "..." + pull.headCommit();
        return JsonFields.number(
                        api.get(api.repo + "/compare/" + range + "?per_page=1").body(), "/behind_by")
                > 0;
    }

    private List<UnmetRule> checks(GitHubBranch base, String commit) {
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
    private static Optional<UnmetRule> check(
            GitHubBranch.Check check, Optional<List<JsonNode>> runs, Optional<List<JsonNode>> statuses) {
        List<String> states = new ArrayList<>(results(check, runs.orElse(List.of())));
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
        return Optional.of(
                states.stream().allMatch("pending"::equals)
                        ? UnmetRules.pending(check.name())
                        : UnmetRules.failed(check.name()));
    }

    /**
     * Each workflow run has a check suite, and counts with its latest attempt. A run that was cancelled in favour of a later one does
     * not count.
     */
    private static List<String> results(GitHubBranch.Check check, List<JsonNode> runs) {
        List<JsonNode> newestFirst = runs.stream()
                .filter(run -> run.path("name").asText().equals(check.name()))
                .filter(run -> check.app() == 0 || run.at("/app/id").asLong() == check.app())
                .sorted(Comparator.comparingLong(run -> -JsonFields.number(run, "/id")))
                .toList();
        Set<Long> suites = new HashSet<>();
        List<String> results = new ArrayList<>();
        for (JsonNode run : newestFirst) {
            String result = run.path("status").asText().equals("completed")
                    ? run.path("conclusion").asText()
                    : "pending";
            if (suites.add(run.at("/check_suite/id").asLong()) && (results.isEmpty() || !result.equals("cancelled"))) {
                results.add(result);
            }
        }
        return results;
    }

    private boolean hasRejection(long number) {
        return api.all(api.repo + "/pulls/" + number + "/reviews").stream()
                .anyMatch(review -> review.path("state").asText().equals("CHANGES_REQUESTED"));
    }

    private static List<UnmetRule> reviews(GitHubBranch base, GitHubGraphQl facts) {
        List<UnmetRule> unmet = new ArrayList<>();
        long required = required(base, facts);
        long given = facts.writersWho("APPROVED").size();
        boolean owners = base.has("pull_request", "require_code_owner_review")
                || facts.classic("requiresCodeOwnerReviews").asBoolean();
        // One of several owners is enough, and the others stay requested. So requests matter only without a decision.
        boolean undecided = facts.decision().isEmpty() && owners && facts.awaitsCodeOwner();
        if (given < required) {
            unmet.add(UnmetRules.reviews(required, given));
        } else if (undecided || facts.decision().equals("REVIEW_REQUIRED")) {
            unmet.add(
                    new UnmetRule(
                            UnmetRule.Kind.REVIEWS,
                            owners && facts.awaitsCodeOwner()
                                    ? "the base branch requires an approving review by a code owner"
                                    : "the base branch requires another approving review, such as a code owner's or one of the latest push"));
        }
        facts.writersWho("CHANGES_REQUESTED").forEach(login -> unmet.add(UnmetRules.changesRequested(login)));
        if (facts.hasOpenThread()
                && (base.has("pull_request", "required_review_thread_resolution")
                        || facts.classic("requiresConversationResolution").asBoolean())) {
            unmet.add(UnmetRules.THREADS);
        }
        return unmet;
    }
}
