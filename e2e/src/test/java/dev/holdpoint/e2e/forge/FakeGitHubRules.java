package dev.holdpoint.e2e.forge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeForgeServer.Token;
import dev.holdpoint.e2e.forge.FakeGitHubState.Pull;
import dev.holdpoint.e2e.forge.FakeGitHubState.Ruleset;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Request;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How the fake GitHub applies its rulesets to a pull request, and the GraphQL requests that it answers. */
record FakeGitHubRules(FakeGitHubState state) {
    private static final Pattern DRAFT_MUTATION = Pattern.compile(
            "mutation.* (convertPullRequestToDraft|markPullRequestReadyForReview)\\(input: \\{pullRequestId: \\$id}\\).*");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String UNSIGNED = "Commits must have verified signatures.";
    private static final String CHECKS = "required_status_checks";
    private static final String PULL_REQUEST = "pull_request";

    /** The active rules of a branch, as the API lists them. */
    List<ObjectNode> of(String branch) {
        return state.rulesets.stream()
                .filter(ruleset -> branch.matches(ruleset.branches()))
                .flatMap(ruleset ->
                        of(ruleset).stream().map(rule -> rule.put("ruleset_id", state.rulesets.indexOf(ruleset))))
                .toList();
    }

    static List<ObjectNode> of(Ruleset ruleset) {
        List<ObjectNode> rules = new ArrayList<>();
        for (String type : ruleset.rules()) {
            ObjectNode rule = FakeGitHubJson.object().put("type", type);
            if (ruleset.parameters().containsKey(type)) {
                rule.set("parameters", JSON.valueToTree(ruleset.parameters().get(type)));
            } else if (type.equals(CHECKS)) {
                rule.putObject("parameters").putArray(type).addObject().put("context", "holdpoint");
            }
            rules.add(rule);
        }
        return rules;
    }

    boolean has(String branch, String type, String option) {
        return of(branch).stream()
                .anyMatch(rule -> rule.path("type").asText().equals(type)
                        && rule.at("/parameters/" + option).asBoolean());
    }

    boolean conflicts(Pull pull) {
        return state.git.conflicts(base(pull), pull.commit);
    }

    private String base(Pull pull) {
        return state.git.at(FakeGitHubState.HEADS + pull.base).orElseThrow();
    }

    /** The conclusion of the latest check run of this name, or the state of the status. */
    Optional<String> check(String commit, String name) {
        return state.checkRuns.reversed().stream()
                .map(FakeGitHubState.CheckRun::fields)
                .filter(run -> run.path("head_sha").asText().equals(commit)
                        && run.path("name").asText().equals(name))
                .findFirst()
                .map(run -> run.path("conclusion").asText("pending"))
                .or(() -> Optional.ofNullable(
                                state.statuses.getOrDefault(commit, Map.of()).get(name))
                        .map(it -> it.path("state").asText()));
    }

    /** Why the merge is refused. A ruleset's bypass list applies without being asked for. */
    Optional<String> refusal(Pull pull, Account account, String method) {
        if (!pull.open || pull.draft || state.computing || conflicts(pull)) {
            return Optional.of(pull.draft ? "Pull Request is still a draft" : "Pull Request is not mergeable");
        }
        if (!state.mergeMethods.contains(method)
                || (method.equals("merge") && state.classic.containsKey("requiresLinearHistory"))) {
            return Optional.of("The method " + method + " is not allowed on this repository.");
        }
        if (state.classic.containsKey("requiresSignatures") && isUnsigned(pull, method)) {
            return Optional.of(UNSIGNED);
        }
        List<String> violations = of(pull.base).stream()
                .filter(rule -> !state.rulesets
                        .get(rule.path("ruleset_id").asInt())
                        .bypass()
                        .contains(account))
                .flatMap(rule -> violations(pull, method, rule.path("type").asText(), rule.path("parameters")).stream())
                .toList();
        return Optional.of("Repository rule violations found\n\n" + String.join("\n\n", violations))
                .filter(any -> !violations.isEmpty());
    }

    private List<String> violations(Pull pull, String method, String type, JsonNode options) {
        Map<String, Boolean> broken = new LinkedHashMap<>();
        if (type.equals(CHECKS)) {
            for (String name : options.findValuesAsText("context")) {
                String result = check(pull.commit, name).orElse("expected");
                broken.put(
                        "Required status check \"" + name + "\" is " + result.replace("failure", "failing") + ".",
                        !result.equals("success"));
            }
            broken.put(
                    "The head branch is not up to date.",
                    options.path("strict_required_status_checks_policy").asBoolean()
                            && !state.git.contains(pull.commit, base(pull)));
        } else if (type.equals(PULL_REQUEST)) {
            int required = options.path("required_approving_review_count").asInt();
            JsonNode methods = options.path("allowed_merge_methods");
            broken.put(
                    "At least " + required + " approving reviews are required by reviewers with write access.",
                    approvals(pull) < required);
            broken.put(
                    "Changes were requested by reviewers with write access.",
                    verdicts(pull).containsValue("CHANGES_REQUESTED"));
            broken.put(
                    "Waiting on code owner review.",
                    options.path("require_code_owner_review").asBoolean() && awaitsOwner(pull));
            broken.put(
                    "A conversation must be resolved.",
                    options.path("required_review_thread_resolution").asBoolean() && threads(pull) > 0);
            broken.put(
                    "The merge method is not allowed.",
                    methods.isArray() && !methods.toString().contains(method));
        }
        broken.put(
                "This branch must not contain merge commits.",
                type.equals("required_linear_history") && method.equals("merge"));
        broken.put("Changes must be made through the merge queue", type.equals("merge_queue"));
        broken.put(UNSIGNED, type.equals("required_signatures") && isUnsigned(pull, method));
        broken.put("Cannot update this protected ref.", type.equals("update"));
        broken.values().removeIf(is -> !is);
        return List.copyOf(broken.keySet());
    }

    /** GitHub signs its own merge and squash commits, but not those of a rebase. */
    private boolean isUnsigned(Pull pull, String method) {
        return method.equals("rebase")
                || !state.git.commits(base(pull) + ".." + pull.commit).stream().allMatch(state.git::isVerified);
    }

    /** Each writer's latest verdict. */
    private Map<Account, String> verdicts(Pull pull) {
        Map<Account, String> verdicts = new LinkedHashMap<>();
        pull.reviews.stream()
                .filter(review -> !Set.of("COMMENTED", "PENDING").contains(review.state))
                .filter(review -> review.author.bot
                        || !state.collaborators
                                .getOrDefault(review.author, "read")
                                .equals("read"))
                .forEach(review -> verdicts.put(review.author, review.state));
        verdicts.values().removeIf("DISMISSED"::equals);
        return verdicts;
    }

    private int approvals(Pull pull) {
        return Collections.frequency(verdicts(pull).values(), "APPROVED");
    }

    private boolean awaitsOwner(Pull pull) {
        return state.codeOwner
                .filter(owner -> !"APPROVED".equals(verdicts(pull).get(owner)))
                .isPresent();
    }

    private static int threads(Pull pull) {
        return pull.reviews.stream().mapToInt(review -> review.lines.size()).sum();
    }

    /** GitHub is known to give no {@code reviewDecision} under some rulesets. The fake assumes the worst: under all of them. */
    Response graphQl(Request request, Optional<Token> token) {
        if (token.isEmpty()) {
            return FakeGitHubCall.error(401, "Bad credentials");
        }
        Matcher mutation = DRAFT_MUTATION.matcher(request.json().path("query").asText());
        if (!(mutation.matches() ? Stream.of("pull_requests:write", "contents:write") : Stream.of("pull_requests:read"))
                .allMatch(scope -> FakeGitHubApps.grants(token.get().scopes(), scope))) {
            return Response.json(
                    200, Map.of("errors", List.of(Map.of("type", "FORBIDDEN", "message", "Resource not accessible"))));
        }
        if (mutation.matches()) {
            Pull pull = state.pull(Long.parseLong(
                            request.json().at("/variables/id").asText().substring("PR_".length())))
                    .orElseThrow();
            pull.draft = mutation.group(1).startsWith("convert");
            pull.updated = state.now();
            return Response.json(
                    200,
                    Map.of("data", Map.of(mutation.group(1), Map.of("pullRequest", Map.of("isDraft", pull.draft)))));
        }
        if (request.json().path("variables").has("id")) {
            Instant edited = state.comment(Long.parseLong(
                            request.json().at("/variables/id").asText().substring("IC_".length())))
                    .orElseThrow()
                    .edited;
            return Response.json(
                    200,
                    Map.of(
                            "data",
                            Map.of(
                                    "node",
                                    FakeGitHubJson.object().put("lastEditedAt", Objects.toString(edited, null)))));
        }
        Pull pull = state.pull(request.json().at("/variables/number").asLong()).orElseThrow();
        boolean required = approvals(pull) < (int) state.classic.getOrDefault("requiredApprovingReviewCount", 0)
                || (state.classic.containsKey("requiresCodeOwnerReviews") && awaitsOwner(pull));
        ObjectNode json = FakeGitHubJson.object()
                .put("reviewDecision", state.classic.isEmpty() ? null : required ? "REVIEW_REQUIRED" : "APPROVED");
        Map<String, Object> asked = new HashMap<>(state.classic);
        asked.keySet().removeIf(field -> !request.json().path("query").asText().contains(field));
        json.putObject("baseRef").putPOJO("refUpdateRule", state.classic.isEmpty() ? null : asked);
        json.putObject("latestOpinionatedReviews")
                .putPOJO(
                        "nodes",
                        verdicts(pull).entrySet().stream()
                                .map(it -> Map.of("state", it.getValue(), "author", Map.of("login", it.getKey().login)))
                                .toList());
        json.putObject("reviewRequests")
                .putPOJO("nodes", awaitsOwner(pull) ? List.of(Map.of("asCodeOwner", true)) : List.of());
        json.putObject("reviewThreads")
                .putPOJO("nodes", Collections.nCopies(threads(pull), Map.of("isResolved", false)))
                .putPOJO("pageInfo", Map.of("hasNextPage", false));
        return Response.json(200, Map.of("data", Map.of("repository", Map.of("pullRequest", json))));
    }
}
