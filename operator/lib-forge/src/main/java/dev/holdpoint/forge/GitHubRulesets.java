package dev.holdpoint.forge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.ForgeAudit.Account;
import dev.holdpoint.ports.ForgeAudit.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that a repository's rulesets let a role do its work, and keep others from doing it. */
final class GitHubRulesets {
    private static final String LEDGER = "holdpoint-ledger";
    private static final String CHANGE_BRANCH = "holdpoint/namespace/change";
    private static final String RULESETS = "Open the repository's Settings, then Rules, Rulesets, and ";

    /** The rules that refuse a direct push. */
    private static final Set<String> NO_PUSH = Set.of(
            "update",
            "pull_request",
            "required_status_checks",
            "required_deployments",
            "merge_queue",
            "required_signatures");

    private final GitHubApi api;
    private final Map<Long, JsonNode> rulesets = new HashMap<>();

    GitHubRulesets(GitHubApi api) {
        this.api = api;
    }

    List<Problem> audit(Account account, String base) {
        if (account == Account.READER) {
            return List.of();
        }
        Optional<List<JsonNode>> ledger = api.allIfReadable(rulesPath(LEDGER));
        if (ledger.isEmpty()) {
            return List.of(new Problem(
                    false,
                    "the repository's rulesets cannot be read; a private repository on GitHub Free has none",
                    "Protect " + base + " and " + LEDGER + " as docs/install/forges.md#github says."));
        }
        List<Problem> problems = new ArrayList<>();
        if (account == Account.ATTESTOR) {
            mayPush(problems, LEDGER, ledger.get(), Set.of());
            return problems;
        }
        List<JsonNode> onBase = api.all(rulesPath(base));
        mayPush(problems, base, onBase, Set.of("required_linear_history"));
        mayPush(
                problems,
                "holdpoint/**",
                api.all(rulesPath(CHANGE_BRANCH)),
                Set.of("creation", "deletion", "non_fast_forward"));
        baseProtection(problems, base, onBase);
        ledgerProtection(problems, ledger.get());
        return problems;
    }

    private void ledgerProtection(List<Problem> problems, List<JsonNode> rules) {
        List<JsonNode> updates =
                rules.stream().filter(rule -> type(rule).equals("update")).toList();
        if (updates.stream().allMatch(this::bypasses)) {
            problems.add(Problem.unsafe(
                    !classicProtection(LEDGER).path("enabled").asBoolean(),
                    "no ruleset keeps the operator from pushing to " + LEDGER,
                    RULESETS + "add one for " + LEDGER
                            + " that restricts creations, updates and deletions, with only the"
                            + " attestor on its bypass list. The attestor needs an App or an account of its own."));
        }
    }

    private JsonNode classicProtection(String branch) {
        return api.get(api.repo + "/branches/" + GitHubApi.encode(branch), 404)
                .body()
                .path("protection");
    }

    private void mayPush(List<Problem> problems, String branch, List<JsonNode> rules, Set<String> alsoBlocking) {
        rules.stream()
                .filter(rule -> NO_PUSH.contains(type(rule)) || alsoBlocking.contains(type(rule)))
                .filter(rule -> !bypasses(rule))
                .collect(Collectors.groupingBy(this::ruleset))
                .forEach((ruleset, blocking) -> {
                    boolean sure = ruleset.has("current_user_can_bypass");
                    problems.add(new Problem(
                            sure,
                            "the ruleset \"" + ruleset.path("name").asText() + "\" " + (sure ? "refuses" : "may refuse")
                                    + " this role's pushes to " + branch + " ("
                                    + blocking.stream()
                                            .map(GitHubRulesets::type)
                                            .collect(Collectors.joining(", ")) + ")",
                            RULESETS + "add this role's App, or a team with its account, to the bypass list with"
                                    + " \"Always allow\"."));
                });
    }

    private void baseProtection(List<Problem> problems, String base, List<JsonNode> rules) {
        JsonNode classic = classicProtection(base);
        if (!classic.path("enabled").asBoolean() && rules.stream().noneMatch(rule -> NO_PUSH.contains(type(rule)))) {
            problems.add(Problem.unsafe(
                    true,
                    base + " is not protected",
                    RULESETS + "add one for " + base + " that requires a pull request and the status check "
                            + Forge.STATUS_NAME + ", with the operator on its bypass list."));
            return;
        }
        if (classic.path("enabled").asBoolean()) {
            problems.add(new Problem(
                    false,
                    base
                            + " has a classic branch protection rule, which this role cannot read and which may refuse its merges",
                    "Open the repository's Settings, then Branches, and replace the rule by a ruleset with the operator on its"
                            + " bypass list."));
        }
        List<JsonNode> required = new ArrayList<>(classic.findValues("context"));
        rules.forEach(rule -> required.addAll(rule.findValues("context")));
        if (required.stream().noneMatch(name -> name.asText().equals(Forge.STATUS_NAME))) {
            problems.add(new Problem(
                    false,
                    base + " does not require the status check " + Forge.STATUS_NAME
                            + ", so edits can be merged unapplied",
                    RULESETS + "in the ruleset for " + base + " enable \"Require status checks to pass\" and add "
                            + Forge.STATUS_NAME + "."));
        }
    }

    private String rulesPath(String branch) {
        return api.repo + "/rules/branches/" + GitHubApi.encode(branch);
    }

    private boolean bypasses(JsonNode rule) {
        return Set.of("always", "exempt")
                .contains(ruleset(rule).path("current_user_can_bypass").asText());
    }

    private JsonNode ruleset(JsonNode rule) {
        return rulesets.computeIfAbsent(
                JsonFields.number(rule, "/ruleset_id"),
                id -> api.get(api.repo + "/rulesets/" + id).body());
    }

    private static String type(JsonNode rule) {
        return JsonFields.text(rule, "/type");
    }
}
