package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.RequiredReviews;
import dev.holdpoint.forge.UnmetRules;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import dev.holdpoint.ports.forge.GitHubProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds a pull request's unmet rules on GitHub. GitHub's own verdict, {@code mergeable_state}, is always "blocked" while Holdpoint's
 * status is pending, so each rule is checked here. All requests are conditional, except one GraphQL query if reviews matter.
 */
record GitHubRules(GitHubApi api) {

    List<UnmetRule> unmet(Forge.PullRequest pull) {
        Supplier<JsonNode> current = Concurrently.start(
                () -> api.get(api.repo + "/pulls/" + pull.number()).body());
        GitHubBranch base = GitHubBranch.read(api, pull.base());
        List<UnmetRule> checks = new GitHubChecks(api, pull.headCommit()).unmet(base);
        List<UnmetRule> unmet = new ArrayList<>(checks);
        JsonNode now = current.get();
        if (base.hasClassic()
                || base.has("pull_request")
                || !rejecters(pull.number()).isEmpty()) {
            unmet.addAll(api.waiting
                    .read(
                            pull.number(),
                            List.of(now.path("updated_at"), now.at("/head/sha"), base),
                            facts -> waits(checks) || waits(reviews(base, facts, Map::of)),
                            () -> GitHubGraphQl.read(api, pull.number()))
                    .map(facts -> reviews(base, facts, () -> rejecters(pull.number())))
                    .orElse(List.of(UnmetRules.UNREADABLE_REVIEWS)));
        }
        if (now.path("draft").asBoolean()) {
            unmet.add(UnmetRules.DRAFT);
        }
        if (!now.path("mergeable").asBoolean()) {
            unmet.add(now.path("mergeable").isBoolean() ? UnmetRule.CONFLICT : UnmetRule.CHECKING);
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

    /** A missing check does not hold every change, and resolving a thread does not update the pull request. */
    private static boolean waits(List<UnmetRule> unmet) {
        return unmet.stream()
                .map(UnmetRule::kind)
                .anyMatch(Set.of(
                        UnmetRule.Kind.CHECK_PENDING,
                        UnmetRule.Kind.CHECK_FAILED,
                        UnmetRule.Kind.REVIEWS,
                        UnmetRule.Kind.CHANGES_REQUESTED)::contains);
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
        String range = RestClient.encode(pull.base()) + "..." + pull.headCommit();
        return JsonFields.number(
                        api.get(api.repo + "/compare/" + range + "?per_page=1").body(), "/behind_by")
                > 0;
    }

    /** By login, the ids of the accounts that have requested changes. */
    private Map<String, Long> rejecters(long number) {
        return api.all(api.repo + "/pulls/" + number + "/reviews").stream()
                .filter(review -> review.path("state").asText().equals("CHANGES_REQUESTED"))
                .collect(Collectors.toMap(
                        review -> review.at("/user/login").asText(), GitHubJson::user, (one, same) -> one));
    }

    private static List<UnmetRule> reviews(
            GitHubBranch base, GitHubGraphQl facts, Supplier<Map<String, Long>> rejecters) {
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
        // Only the rule "Require a pull request" makes a request for changes block the merge.
        boolean blocks = base.has("pull_request")
                || facts.classic("requiredApprovingReviewCount").isNumber();
        for (String login : facts.writersWho("CHANGES_REQUESTED")) {
            unmet.add(UnmetRules.changesRequested(
                    login,
                    Optional.ofNullable(rejecters.get().get(login)).map(id -> new UnmetRule.Reviewer(id, blocks)),
                    GitHubProfile.GITHUB.dismissalAdvice()));
        }
        if (facts.hasOpenThread()
                && (base.has("pull_request", "required_review_thread_resolution")
                        || facts.classic("requiresConversationResolution").asBoolean())) {
            unmet.add(UnmetRules.THREADS);
        }
        return unmet;
    }
}
