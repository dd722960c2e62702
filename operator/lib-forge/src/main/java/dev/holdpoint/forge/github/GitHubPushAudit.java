package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.forge.OwnPushes;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import dev.holdpoint.ports.git.CommitStyle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tests a repository's rulesets against the commits, branches and tags that Holdpoint pushes. */
record GitHubPushAudit(GitHubApi api, GitHubRulesets rulesets) {
    /** The rules that refuse every direct push. GitHub verifies a signature only if an account has the committer's address. */
    static final Set<String> NO_PUSH = Set.of(
            "update",
            "pull_request",
            "required_status_checks",
            "required_deployments",
            "merge_queue",
            "required_signatures",
            "workflows",
            "code_scanning");

    static final String BYPASS = GitHubRulesets.PAGE
            + "add this role's App, or a team with its account, to the bypass list with \"Always allow\".";

    /**
     * One problem for each ruleset that refuses the pushes to a branch.
     *
     * @param alsoBlocking further types of rules that get in the way on this branch
     */
    List<Problem> branch(String branch, List<JsonNode> rules, OwnPushes pushes, Set<String> alsoBlocking) {
        Map<JsonNode, List<String>> causes = new LinkedHashMap<>();
        for (JsonNode rule : rules) {
            String type = GitHubRulesets.type(rule);
            if (type.equals(GitHubSignatures.RULE)
                    && !pushes.addresses().getFirst().endsWith(".invalid")) {
                continue;
            }
            Optional<String> cause = NO_PUSH.contains(type) || alsoBlocking.contains(type)
                    ? Optional.of(type)
                    : refused(
                            rule,
                            switch (type) {
                                case "commit_message_pattern" -> pushes.messages();
                                case "commit_author_email_pattern" -> pushes.addresses();
                                case "committer_email_pattern" ->
                                    pushes.addresses().subList(0, 1);
                                case "branch_name_pattern" ->
                                    Stream.of(branch)
                                            .filter(pushes.branches()::contains)
                                            .toList();
                                default -> List.of();
                            });
            cause.filter(any -> !GitHubRulesets.bypassesPushes(rulesets.of(rule)))
                    .ifPresent(it -> causes.computeIfAbsent(rulesets.of(rule), any -> new ArrayList<>())
                            .add(it));
        }
        return causes.entrySet().stream()
                .map(it -> {
                    boolean sure = it.getKey().has("current_user_can_bypass");
                    return new Problem(
                            sure,
                            GitHubRulesets.name(it.getKey()) + (sure ? " refuses" : " may refuse")
                                    + " this role's pushes to "
                                    + (RefNames.isOwn(branch) ? RefNames.OWN + "**" : branch) + " ("
                                    + String.join(", ", it.getValue()) + ")",
                            BYPASS);
                })
                .toList();
    }

    /** The base branch's patterns also apply to the commit that GitHub writes for a merge. A real title may still match. */
    List<Problem> mergeMessage(List<JsonNode> rules, CommitStyle style) {
        return rules.stream()
                .filter(rule -> GitHubRulesets.type(rule).equals("commit_message_pattern")
                        && GitHubRulesets.bindsMerges(rulesets.of(rule)))
                .flatMap(rule -> refused(rule, List.of(OwnPushes.mergeMessage(style, "#1"))).stream())
                .map(cause -> new Problem(
                        false,
                        "a merge can be refused after the apply (" + cause + ")",
                        "Set spec.commits.messagePrefix, as docs/install/forges.md#push-and-tag-rules describes."))
                .toList();
    }

    /** The rule's type with the first text that its pattern refuses. */
    private static Optional<String> refused(JsonNode rule, List<String> texts) {
        JsonNode options = rule.path("parameters");
        String pattern = options.path("pattern").asText();
        String regex = switch (options.path("operator").asText()) {
            case "starts_with" -> "\\A" + Pattern.quote(pattern);
            case "ends_with" -> Pattern.quote(pattern) + "\\z";
            case "contains" -> Pattern.quote(pattern);
            default -> pattern;
        };
        return OwnPushes.refused(regex, !options.path("negate").asBoolean(), texts)
                .map(text -> GitHubRulesets.type(rule) + " refuses " + OwnPushes.quoted(text));
    }

    /** People push the tags of signed votes and permissions, and the operator deletes them. */
    List<Problem> tags() {
        List<Problem> problems = new ArrayList<>();
        String remedy = GitHubRulesets.PAGE + "exclude the tags holdpoint/**/* from it.";
        api.allIfReadable(api.repo + "/rulesets").orElse(List.of()).stream()
                .filter(row -> row.path("target").asText().equals("tag")
                        && row.path("enforcement").asText().equals("active"))
                .map(row -> rulesets.get(JsonFields.number(row, "/id")))
                .filter(ruleset -> matchesTag(ruleset.at("/conditions/ref_name/include"))
                        && !matchesTag(ruleset.at("/conditions/ref_name/exclude")))
                .forEach(ruleset -> ruleset.path("rules").forEach(rule -> {
                    String type = GitHubRulesets.type(rule);
                    if (type.equals("creation")
                            || (type.equals("tag_name_pattern")
                                    && refused(rule, List.of(OwnPushes.TAG)).isPresent())) {
                        problems.add(new Problem(
                                false,
                                GitHubRulesets.name(ruleset)
                                        + " refuses the tags of holdpoint approve and holdpoint allow (" + type + ")",
                                remedy));
                    } else if (type.equals("deletion") && !GitHubRulesets.bypassesPushes(ruleset)) {
                        problems.add(new Problem(
                                false,
                                GitHubRulesets.name(ruleset) + " keeps the operator from deleting Holdpoint's tags",
                                remedy));
                    }
                }));
        return problems;
    }

    /** In GitHub's patterns a star stops at a slash, and only two stars with a slash match several folders. */
    private static boolean matchesTag(JsonNode patterns) {
        return patterns.valueStream()
                .map(JsonNode::asText)
                .anyMatch(glob -> glob.equals("~ALL")
                        || (RefNames.TAGS + OwnPushes.TAG)
                                .matches(Pattern.quote(glob)
                                        .replace("**/", "\\E(?:[^/]+/){0,}\\Q")
                                        .replace("*", "\\E[^/]{0,}\\Q")));
    }
}
