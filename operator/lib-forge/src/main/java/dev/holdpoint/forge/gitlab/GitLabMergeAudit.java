package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.forge.MergeProblems;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import java.util.List;
import java.util.Optional;

/** Checks that merge requests into the base branch can be approved and merged on GitLab. */
record GitLabMergeAudit(GitLabProject project, String base, ForgeSpec spec) {
    private static final int DEVELOPER = 30;

    /**
     * For an operator that may not push to the branch.
     *
     * @param rules the protected branches, if the token may read them
     * @param level the account's access level
     */
    Optional<Problem> mayMerge(JsonNode branch, Optional<List<JsonNode>> rules, long level) {
        String remedy =
                "under Settings > Repository > Protected branches, add the operator's account or role to Allowed to merge";
        if (branch.path("developers_can_merge").asBoolean()) {
            return Optional.empty();
        }
        long self = project.self();
        List<JsonNode> allowed = rules.orElse(List.of()).stream()
                .filter(rule -> GitLabProject.matches(JsonFields.text(rule, "/name"), base))
                .flatMap(rule -> rule.path("merge_access_levels").valueStream())
                .toList();
        if (allowed.stream()
                .anyMatch(entry -> entry.hasNonNull("user_id")
                        ? entry.path("user_id").asLong() == self
                        : !entry.hasNonNull("group_id")
                                && entry.path("access_level").asInt() > 0
                                && entry.path("access_level").asInt() <= level)) {
            return Optional.empty();
        }
        return Optional.of(
                allowed.isEmpty() || allowed.stream().anyMatch(entry -> entry.hasNonNull("group_id"))
                        ? new Problem(
                                false,
                                "the token cannot tell whether the account may merge into " + base,
                                "nothing, if it may; otherwise " + remedy)
                        : Problem.blocking("the account may not merge into " + base, remedy));
    }

    /** GitLab Free has no approval rules. */
    List<Problem> approvals() {
        return project.api().allIfReadable(project.path() + "/approval_rules", 403, 404).orElse(List.of()).stream()
                .filter(rule -> rule.path("approvals_required").asInt() > 0
                        && !rule.path("contains_hidden_groups").asBoolean())
                .filter(rule -> rule.path("protected_branches").isEmpty()
                        || rule.path("protected_branches")
                                .valueStream()
                                .anyMatch(it ->
                                        GitLabProject.matches(it.path("name").asText(), base)))
                .flatMap(rule -> MergeProblems.tooFewReviewers(
                        spec,
                        base,
                        rule.path("approvals_required").asInt(),
                        rule.path("rule_type").asText().equals("any_approver")
                                ? otherDevelopers()
                                : rule.path("eligible_approvers").size(),
                        "under Settings > Merge requests, lower the approval rule \""
                                + rule.path("name").asText() + "\", or add approvers")
                        .stream())
                .toList();
    }

    private long otherDevelopers() {
        long self = project.self();
        return project.api().all(project.path() + "/members/all").stream()
                .filter(member -> member.path("access_level").asInt() >= DEVELOPER
                        && member.path("id").asLong() != self)
                .filter(member ->
                        !member.path("username").asText().matches("(?:project|group)_[0-9]+_bot.*|service_account_.*"))
                .count();
    }
}
