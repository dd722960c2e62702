package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.forge.MergeProblems;
import dev.holdpoint.forge.OwnPushes;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import dev.holdpoint.ports.git.CommitStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tests a project's push rules and protected tags against the commits, branches and tags that Holdpoint pushes. */
record GitLabPushAudit(GitLabProject project) {
    private static final String PAGE = "under Settings > Repository > Push rules, ";

    /** The options that an account's own address satisfies. */
    private static final Set<String> BY_ADDRESS = Set.of("commit_committer_check", "member_check");

    /** The options that refuse all of Holdpoint's commits, with their labels. */
    private static final List<Map.Entry<String, String>> REFUSING = List.of(
            Map.entry("commit_committer_check", "Reject unverified users"),
            Map.entry("commit_committer_name_check", "Reject inconsistent user name"),
            Map.entry("member_check", "Check whether the commit author is a GitLab user"),
            Map.entry("reject_non_dco_commits", "Reject commits that aren't DCO certified"));

    List<Problem> audit(Account account, ForgeSpec spec, CommitStyle style) {
        // 404 on GitLab Free, which has no push rules.
        JsonNode rule =
                project.api().get(project.path() + "/push_rule", 403, 404).body();
        OwnPushes own = OwnPushes.of(account, style);
        List<Problem> problems = new ArrayList<>();
        REFUSING.stream()
                .filter(option -> rule.path(option.getKey()).asBoolean())
                .filter(option -> !BY_ADDRESS.contains(option.getKey())
                        || own.addresses().getFirst().endsWith(".invalid"))
                .forEach(option -> problems.add(new Problem(
                        true,
                        "a push rule refuses Holdpoint's commits (" + option.getValue() + ")",
                        PAGE + "clear that option"
                                + (BY_ADDRESS.contains(option.getKey())
                                        ? ", or put the account's address into the repository's spec.commits"
                                        : ""))));
        // This rule accepts any signature, and both roles sign their commits.
        if (account == Account.OPERATOR && rule.path("reject_unsigned_commits").asBoolean()) {
            problems.add(new Problem(
                    false,
                    "a push rule may refuse the tag of holdpoint pause, whose commit is not signed",
                    "try `holdpoint pause` and `holdpoint resume` once; if GitLab refuses them, " + PAGE
                            + "clear Reject unsigned commits"));
        }
        List<String> messages = new ArrayList<>(own.messages());
        if (account == Account.OPERATOR && MergeProblems.forgeMerges(spec)) {
            messages.add(OwnPushes.mergeMessage(style, "!1"));
        }
        Stream.of(
                        pattern(rule, "commit_message_regex", true, messages),
                        pattern(rule, "commit_message_negative_regex", false, messages),
                        pattern(rule, "author_email_regex", true, own.addresses()),
                        pattern(rule, "branch_name_regex", true, own.branches()))
                .flatMap(Optional::stream)
                .forEach(problems::add);
        if (account == Account.OPERATOR) {
            if (rule.path("deny_delete_tag").asBoolean()) {
                problems.add(new Problem(
                        false,
                        "a push rule keeps the operator from deleting Holdpoint's tags",
                        PAGE + "allow users to remove tags with git push"));
            }
            project.api().allIfReadable(project.path() + "/protected_tags", 403).orElse(List.of()).stream()
                    .map(tag -> JsonFields.text(tag, "/name"))
                    .filter(name -> GitLabProject.matches(name, OwnPushes.TAG))
                    .forEach(name -> problems.add(new Problem(
                            false,
                            "the rule " + name
                                    + " protects the tags of holdpoint approve and holdpoint allow, so not everyone can push them,"
                                    + " and the operator cannot delete them",
                            "under Settings > Repository > Protected tags, narrow that rule")));
        }
        return problems;
    }

    private static Optional<Problem> pattern(JsonNode rule, String field, boolean mustMatch, List<String> texts) {
        return Optional.of(rule.path(field).asText(""))
                .filter(regex -> !regex.isEmpty())
                .flatMap(regex -> OwnPushes.refused(regex, mustMatch, texts))
                .map(
                        text -> new Problem(
                                true,
                                "the push rule " + field + " refuses " + OwnPushes.quoted(text),
                                PAGE
                                        + "change the expression, or set spec.commits, as docs/install/forges.md#push-and-tag-rules describes"));
    }
}
