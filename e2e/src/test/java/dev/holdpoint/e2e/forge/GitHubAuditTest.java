package dev.holdpoint.e2e.forge;

import static dev.holdpoint.ports.forge.ForgeAudit.Account.ATTESTOR;
import static dev.holdpoint.ports.forge.ForgeAudit.Account.OPERATOR;
import static dev.holdpoint.ports.forge.ForgeAudit.Account.READER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BranchRules;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.e2e.forge.FakeGitHubState.Ruleset;
import dev.holdpoint.forge.github.GitHubAudit;
import dev.holdpoint.forge.github.GitHubCredential;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.git.CommitStyle;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@InPodLane
class GitHubAuditTest extends OnForge {
    private final ForgeSpec spec = new ForgeSpec();
    private GitHubRepository repository;

    GitHubAuditTest() {
        super(GitHubRepository::withApps);
    }

    /** As docs/install/forges.md says, for the Apps and for Ada as an operator with a token. */
    @BeforeEach
    void protect() {
        repository = (GitHubRepository) hosted;
        ruleset("main", List.of("pull_request", "required_status_checks"), "operator", "ada");
        ruleset("main", List.of("deletion", "non_fast_forward"));
        ruleset("holdpoint-ledger", List.of("creation", "update"), "attestor");
        ruleset("holdpoint-ledger", List.of("deletion", "non_fast_forward"));
    }

    private void ruleset(String branches, List<String> rules, String... bypass) {
        repository.state.rulesets.add(new Ruleset(
                branches,
                branches,
                rules,
                Stream.of(bypass).map(repository.server::account).collect(Collectors.toSet())));
    }

    private void rule(String branches, String type, Map<String, ?> parameters) {
        repository.state.rulesets.add(new Ruleset(type, branches, List.of(type), Set.of(), Map.of(type, parameters)));
    }

    private GitHubAudit as(String account) {
        GitHubCredential credential = repository.credential(account);
        return new GitHubAudit(
                repository.address(),
                () -> credential,
                Optional.of(repository.server.trust()),
                repository.server.clock());
    }

    private List<String> audit(String account, ForgeAudit.Account role) {
        return as(account).audit(role, "main", spec, CommitStyle.DEFAULT).stream()
                .map(problem -> (problem.fatal() ? "fatal: " : "warning: ")
                        + (problem.blocksMerge() ? "no merge: " : "")
                        + problem.message())
                .toList();
    }

    @Test
    void the_documented_setup_has_no_problem() {
        assertThat(audit("operator", OPERATOR)).isEmpty();
        assertThat(audit("attestor", ATTESTOR)).isEmpty();
        assertThat(audit("operator", READER)).isEmpty();
        assertThat(audit("ada", OPERATOR)).isEmpty();
        assertThat(audit("mallory", READER)).isEmpty();
        assertThat(hosted.requests()).allMatch(it -> it.startsWith("GET") || it.endsWith("/access_tokens"));
    }

    @Test
    void an_app_has_too_few_or_too_many_permissions() {
        repository.github.apps.install(
                "operator", Set.of("contents:write", "pull_requests:read", "checks:write", "administration:write"));

        assertThat(audit("operator", OPERATOR))
                .containsExactly(
                        "fatal: the App lacks the permission pull_requests: write",
                        "warning: the App has the permission administration: write, which this role does not need");
    }

    @Test
    void an_account_has_too_few_or_too_many_rights() {
        repository.server.account("ada").administrator = true;
        repository.state.collaborators.put(repository.server.account("ada"), "admin");
        repository.issue("ben", Set.of("contents:write", "statuses:write"));
        repository.state.collaborators.remove(repository.server.account("carl"));

        assertThat(audit("ada", OPERATOR))
                .containsExactly(
                        "fatal: the account ada is a site administrator, who can approve as anybody",
                        "warning: the account ada administers the repository");
        assertThat(audit("ben", OPERATOR)).containsExactly("fatal: the token lacks the permission Pull requests");
        assertThat(audit("carl", ATTESTOR)).containsExactly("fatal: the token cannot see shop/infra (Not Found)");
        assertThat(audit("mallory", ATTESTOR)).containsExactly("fatal: the account mallory cannot push");
        assertThat(audit("dora", READER)).containsExactly("warning: the account dora can push");
    }

    @Test
    void branches_are_not_protected() {
        repository.state.rulesets.clear();
        assertThat(audit("operator", OPERATOR))
                .containsExactly(
                        "fatal: main is not protected",
                        "fatal: no ruleset keeps the operator from pushing to holdpoint-ledger");

        ruleset("main", List.of("pull_request"), "operator");
        ruleset("holdpoint-ledger", List.of("update"), "attestor", "operator");
        assertThat(audit("operator", OPERATOR))
                .containsExactly(
                        "warning: main does not require the status check holdpoint, so edits can be merged unapplied",
                        "fatal: no ruleset keeps the operator from pushing to holdpoint-ledger");
    }

    @Test
    void merges_by_github_need_no_bypass_but_rules_that_can_be_met() {
        spec.merge = MergeMode.PullRequest;
        hosted.protect(new HostedRepository.Protection(List.of(), 4, true, true, false));
        assertThat(audit("operator", OPERATOR))
                .singleElement()
                .asString()
                .startsWith("warning: the operator may not push to main");

        rule(
                "main",
                "pull_request",
                Map.of("required_approving_review_count", 5, "allowed_merge_methods", List.of("rebase")));
        rule(
                "main",
                "required_status_checks",
                Map.of("required_status_checks", List.of(Map.of("context", "holdpoint", "integration_id", 15))));
        ruleset("main", List.of("update", "workflows"));
        assertThat(audit("operator", OPERATOR).stream().skip(1))
                .containsExactly(
                        "fatal: no merge: the ruleset \"main\" restricts updates of main, so the operator cannot merge",
                        "fatal: no merge: the repository's settings and the rules of main allow no common merge method",
                        "warning: main has rules that Holdpoint cannot check before an apply, and that may refuse the merge (workflows)",
                        "fatal: no merge: main requires the status check holdpoint from an App that is not the operator",
                        "fatal: main requires 5 approving reviews, but only 4 can be given");
    }

    @Test
    void a_merge_queue_hidden_collaborators_and_unreadable_checks_are_named() {
        spec.merge = MergeMode.PullRequest;
        spec.branchRules = BranchRules.All;
        hosted.protect(new HostedRepository.Protection(List.of("ci/test"), 0, false, false, true));
        ruleset("main", List.of("merge_queue"), "operator");
        repository.state.collaboratorsHidden = true;
        assertThat(audit("operator", OPERATOR))
                .containsExactly(
                        "warning: main has a merge queue, which Holdpoint does not use",
                        "warning: the token may not list the collaborators, so Holdpoint requests no reviews");
        assertThat(audit("attestor", ATTESTOR)).isEmpty();

        repository.github.apps.install("attestor", Set.of("contents:write", "pull_requests:read"));
        assertThat(audit("attestor", ATTESTOR))
                .containsExactly(
                        "fatal: no merge: the attestor lacks Checks: read and Commit statuses: read, so a change waits forever for a required check that needs it");
    }

    @Test
    void patterns_and_tag_rules_are_tested_against_our_commits_and_names() {
        rule(
                "holdpoint.*",
                "committer_email_pattern",
                Map.of("operator", "regex", "pattern", "^(operator@.*|.*@shop.example)$"));
        rule(
                "holdpoint.*",
                "commit_message_pattern",
                Map.of("operator", "starts_with", "pattern", "WIP", "negate", true));
        rule("holdpoint/.*", "branch_name_pattern", Map.of("operator", "contains", "pattern", "_", "negate", true));
        repository.state.tagRulesets.add(new Ruleset("one level", "refs/tags/**", List.of("creation"), Set.of()));
        repository.state.tagRulesets.add(new Ruleset("all", "refs/tags/**/*", List.of("deletion"), Set.of()));

        assertThat(audit("attestor", ATTESTOR))
                .singleElement()
                .asString()
                .endsWith(
                        "pushes to holdpoint-ledger (committer_email_pattern refuses \"attestor@holdpoint.invalid\")");
        assertThat(audit("operator", OPERATOR))
                .containsExactly(
                        "fatal: the ruleset \"branch_name_pattern\" refuses this role's pushes to holdpoint/** (branch_name_pattern refuses \"holdpoint/_pr/namespace/change\")",
                        "warning: the ruleset \"all\" keeps the operator from deleting Holdpoint's tags");
    }

    @Test
    void a_ruleset_refuses_the_pushes_of_a_role() {
        ruleset("holdpoint.*", List.of("non_fast_forward"));
        ruleset("main", List.of("required_linear_history"));

        assertThat(audit("operator", OPERATOR))
                .containsExactly(
                        "fatal: no merge: the ruleset \"main\" refuses this role's pushes to main (required_linear_history)",
                        "fatal: the ruleset \"holdpoint.*\" refuses this role's pushes to holdpoint/** (non_fast_forward)");
        assertThat(audit("ben", ATTESTOR))
                .containsExactly(
                        "fatal: the ruleset \"holdpoint-ledger\" refuses this role's pushes to holdpoint-ledger (update)");
    }

    @Test
    void unreadable_check_runs_fail_unless_each_required_check_is_a_status() throws IOException {
        spec.branchRules = BranchRules.All;
        WorkingCopy ada = cloneAs("ada");
        ada.commit("main.tf", "").push("main");
        String head = ada.commit("more.tf", "").push("edit");
        hosted.open("ada", "edit", "More", "");
        hosted.protect(new HostedRepository.Protection(List.of("ci/test"), 0, false, false, true));
        repository.github.apps.install("attestor", Set.of("contents:write", "pull_requests:read", "statuses:read"));
        assertThat(audit("attestor", ATTESTOR))
                .singleElement()
                .asString()
                .startsWith("fatal: no merge: the attestor lacks Checks: read,");

        repository.state.statuses.put(
                head,
                Map.of(
                        "ci/test",
                        FakeGitHubJson.object().put("context", "ci/test").put("state", "success")));
        assertThat(audit("attestor", ATTESTOR)).singleElement().asString().startsWith("warning: ");
    }

    @Test
    void required_signatures_need_an_address_or_a_bypass() {
        spec.merge = MergeMode.PullRequest;
        ruleset("main", List.of("required_signatures"), "operator");
        assertThat(audit("operator", OPERATOR)).isEmpty();
        assertThat(as("operator").baseRules("main").signatures()).isEqualTo(ForgeAudit.Signatures.BYPASSED);

        hosted.requireSignedCommits();
        assertThat(audit("operator", OPERATOR))
                .contains(
                        "fatal: no merge: main requires signed commits, and Holdpoint's commits belong to no account");
        CommitStyle known = new CommitStyle(Optional.of("bot@shop.example"), Optional.empty(), Optional.empty());
        assertThat(as("operator").audit(OPERATOR, "main", spec, known)).isEmpty();
    }

    @Test
    void a_plan_without_rulesets_is_not_fit_for_production() {
        repository.state.freePlan = true;
        assertThat(as("operator").audit(OPERATOR, "main", spec, CommitStyle.DEFAULT))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.beforeProduction()).isTrue();
                    assertThat(problem.remedy()).contains("paid plan");
                });
    }

    @Test
    void the_message_of_a_merge_is_tested() {
        spec.merge = MergeMode.PullRequest;
        rule("main", "commit_message_pattern", Map.of("operator", "starts_with", "pattern", "INFRA-"));

        assertThat(audit("operator", OPERATOR))
                .contains(
                        "warning: a merge can be refused after the apply (commit_message_pattern refuses \"Title (#1)\")");
    }
}
