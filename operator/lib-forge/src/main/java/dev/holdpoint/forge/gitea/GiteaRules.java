package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.holdpoint.forge.RequiredReviews;
import dev.holdpoint.forge.UnmetRules;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import dev.holdpoint.ports.forge.GiteaProfile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds a pull request's unmet rules on Gitea. A writer sees the required checks and the number of approvals on the branch. The other
 * options of a protection rule are checked only if the account administers the repository, because nobody else can read them.
 *
 * @param repo the repository's API path
 */
record GiteaRules(RestClient api, String repo, GiteaConflicts conflicts) {
    List<UnmetRule> unmet(Forge.PullRequest pull) {
        String path = repo + "/pulls/" + pull.number();
        Supplier<JsonNode> current = Concurrently.start(() -> api.get(path).body());
        Supplier<List<JsonNode>> submitted = Concurrently.start(() -> GiteaPages.all(api, path + "/reviews"));
        JsonNode branch = api.get(branchPath(repo, pull.base())).body();
        String ruleName = branch.path("effective_branch_protection_name").asText("");
        JsonNode rule = ruleName.isEmpty()
                ? MissingNode.getInstance()
                : api.get(repo + "/branch_protections/" + RestClient.encode(ruleName), 403, 404)
                        .body();
        JsonNode now = current.get();
        List<JsonNode> reviews = submitted.get();

        List<UnmetRule> unmet = new ArrayList<>(checks(requiredChecks(branch), pull.headCommit()));
        unmet.addAll(approvals(branch.path("required_approvals").asLong(), rule, reviews));
        unmet.addAll(rejections(reviews, rule.path("block_on_rejected_reviews").asBoolean()));
        if (now.path("draft").asBoolean()) {
            unmet.add(UnmetRules.DRAFT);
        }
        unmet.addAll(
                switch (conflicts.of(now)) {
                    case NONE -> List.<UnmetRule>of();
                    case CHECKING -> List.of(UnmetRule.CHECKING);
                    case CONFLICT -> List.of(UnmetRule.CONFLICT);
                });
        if (GiteaConflicts.isBehind(now)
                && (rule.path("block_on_outdated_branch").asBoolean()
                        || GiteaMerge.style(api.get(repo).body(), true).equals(Optional.of(GiteaMerge.FAST_FORWARD)))) {
            unmet.add(UnmetRule.OUTDATED);
        }
        if (!now.at("/head/sha").asText().equals(pull.headCommit())) {
            unmet.add(UnmetRule.OTHER_HEAD);
        }
        return unmet;
    }

    RequiredReviews requiredReviews(Forge.PullRequest pull) {
        return new RequiredReviews(
                api.get(branchPath(repo, pull.base()))
                        .body()
                        .path("required_approvals")
                        .asLong(),
                GiteaPages.all(api, repo + "/pulls/" + pull.number() + "/reviews").stream()
                        .filter(review -> is(review, "APPROVED")
                                && review.path("official").asBoolean()
                                && !review.path("dismissed").asBoolean())
                        .map(review -> review.at("/user/id").asLong())
                        .collect(Collectors.toSet()));
    }

    static String branchPath(String repo, String branch) {
        return repo + "/branches/" + RestClient.encode(branch).replace("%2F", "/");
    }

    /** The patterns as they were entered. Status checks without any pattern require every status. */
    static List<String> requiredChecks(JsonNode branch) {
        if (!branch.path("enable_status_check").asBoolean()) {
            return List.of();
        }
        List<String> globs = branch.path("status_check_contexts")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        return globs.isEmpty() ? List.of("*") : globs;
    }

    /** Each pattern must match a status, and every status that matches one must pass. */
    private List<UnmetRule> checks(List<String> globs, String commit) {
        if (globs.stream().allMatch(Forge.STATUS_NAME::equals)) {
            return List.of();
        }
        Map<String, String> states = states(commit);
        states.put(Forge.STATUS_NAME, "success");
        Set<UnmetRule> unmet = new LinkedHashSet<>();
        for (String glob : globs) {
            GiteaGlob.compile(glob).ifPresent(pattern -> {
                List<String> names = states.keySet().stream()
                        .filter(pattern.asMatchPredicate())
                        .toList();
                if (names.isEmpty()) {
                    unmet.add(UnmetRules.missing(glob));
                }
                names.stream()
                        .filter(name -> !Set.of("success", "skipped").contains(states.get(name)))
                        .map(name ->
                                states.get(name).equals("pending") ? UnmetRules.pending(name) : UnmetRules.failed(name))
                        .forEach(unmet::add);
            });
        }
        return List.copyOf(unmet);
    }

    /** The latest state of each context. The response's total counts only its own page in some releases. */
    private Map<String, String> states(String commit) {
        Map<String, String> states = new TreeMap<>();
        for (int page = 1; page <= GiteaPages.MAX_PAGES; page++) {
            int before = states.size();
            api.get(repo + "/commits/" + commit + "/status?limit=" + GiteaPages.SIZE + "&page=" + page)
                    .body()
                    .path("statuses")
                    .forEach(status ->
                            states.put(JsonFields.text(status, "/context"), JsonFields.text(status, "/status")));
            if (states.size() == before) {
                return states;
            }
        }
        throw new Stalled("commit " + commit + " has more than " + states.size() + " statuses; push a new commit");
    }

    /** An approval of an earlier diff counts only if the rule is known to accept it. */
    private static List<UnmetRule> approvals(long required, JsonNode rule, List<JsonNode> reviews) {
        List<JsonNode> official = reviews.stream()
                .filter(review -> review.path("official").asBoolean()
                        && !review.path("dismissed").asBoolean())
                .toList();
        boolean ignoreStale = rule.path("ignore_stale_approvals").asBoolean(true);
        long given = official.stream()
                .filter(review -> is(review, "APPROVED")
                        && !(ignoreStale && review.path("stale").asBoolean()))
                .count();
        List<UnmetRule> unmet = new ArrayList<>();
        if (given < required) {
            unmet.add(UnmetRules.reviews(required, given));
        }
        if (rule.path("block_on_official_review_requests").asBoolean()) {
            official.stream()
                    .filter(review -> is(review, "REQUEST_REVIEW"))
                    .map(review -> review.at("/user/login")
                            .asText(review.at("/team/name").asText()))
                    .forEach(name -> unmet.add(new UnmetRule(
                            UnmetRule.Kind.REVIEWS,
                            "the base branch requires the requested review by " + UnmetRules.name(name))));
        }
        return unmet;
    }

    /** A new request for a review clears {@code official}, so write access is then looked up among the possible assignees. */
    private List<UnmetRule> rejections(List<JsonNode> reviews, boolean officialOnesBlock) {
        Map<Long, JsonNode> verdicts = new LinkedHashMap<>();
        reviews.stream()
                .filter(review -> is(review, "APPROVED") || is(review, "REQUEST_CHANGES"))
                .forEach(review -> verdicts.put(review.at("/user/id").asLong(), review));
        verdicts.values()
                .removeIf(review ->
                        is(review, "APPROVED") || review.path("dismissed").asBoolean());
        if (!verdicts.values().stream()
                .allMatch(review -> review.path("official").asBoolean())) {
            Set<Long> writers = writers(api, repo);
            verdicts.entrySet()
                    .removeIf(it -> !it.getValue().path("official").asBoolean() && !writers.contains(it.getKey()));
        }
        return verdicts.values().stream()
                .map(review -> UnmetRules.changesRequested(
                        review.at("/user/login").asText(),
                        Optional.of(new UnmetRule.Reviewer(
                                review.at("/user/id").asLong(),
                                officialOnesBlock && review.path("official").asBoolean())),
                        GiteaProfile.GITEA.dismissalAdvice()))
                .toList();
    }

    static Set<Long> writers(RestClient api, String repo) {
        return GiteaJson.list(api.get(repo + "/assignees").body())
                .valueStream()
                .map(user -> JsonFields.number(user, "/id"))
                .collect(Collectors.toSet());
    }

    private static boolean is(JsonNode review, String state) {
        return review.path("state").asText().equals(state);
    }
}
