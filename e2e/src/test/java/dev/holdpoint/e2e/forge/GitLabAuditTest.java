package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.FakeGitLab.DEVELOPER;
import static dev.holdpoint.e2e.forge.FakeGitLab.MAINTAINER;
import static dev.holdpoint.e2e.forge.FakeGitLab.REPORTER;
import static dev.holdpoint.ports.forge.ForgeAudit.Account.ATTESTOR;
import static dev.holdpoint.ports.forge.ForgeAudit.Account.OPERATOR;
import static dev.holdpoint.ports.forge.ForgeAudit.Account.READER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.forge.gitlab.GitLabAudit;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.git.CommitStyle;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test changes the set-up that docs/install/forges.md recommends. */
@InPodLane
class GitLabAuditTest extends OnGitLab {
    private static final String LEDGER = "holdpoint-ledger";

    private final ForgeSpec spec = new ForgeSpec();
    private Instant expires = Instant.MAX;

    @BeforeEach
    void setUp() throws IOException {
        start(GitLabRepository.premium(folder));
        project.members.put(hosted.account("reader"), REPORTER);
        project.protectedBranches.put("main", MAINTAINER);
        project.protectedBranches.put(LEDGER, MAINTAINER);
        project.pipelinesMustSucceed = true;
    }

    private List<String> audit(ForgeAudit.Account role, String account, String... scopes) {
        FakeForgeServer server = hosted.gitlab.server;
        String token = server.issue(hosted.account(account), true, Set.of(scopes), expires)
                .secret();
        int before = hosted.requests().size();
        List<ForgeAudit.Problem> problems = new GitLabAudit(
                        hosted.address(), () -> token, Optional.of(server.trust()), server.clock())
                .audit(role, "main", spec, CommitStyle.DEFAULT);
        assertThat(hosted.requests().stream().skip(before)).allMatch(line -> line.startsWith("GET "));
        assertThat(problems).noneMatch(problem -> problem.remedy().isEmpty());
        return problems.stream()
                .map(problem -> (problem.fatal() ? "fatal: " : "warning: ")
                        + (problem.blocksMerge() ? "no merge: " : "")
                        + problem.message())
                .toList();
    }

    private List<String> operator() {
        return audit(OPERATOR, "operator", "api", "write_repository");
    }

    private List<String> attestor() {
        return audit(ATTESTOR, "attestor", "read_api", "write_repository");
    }

    private static void assertProblems(List<String> problems, String... starts) {
        assertThat(problems)
                .zipSatisfy(
                        List.of(starts), (problem, start) -> assertThat(problem).startsWith(start));
    }

    @Test
    void the_recommended_set_up_has_no_problem_before_and_after_the_ledger_exists() throws IOException {
        assertProblems(operator());
        assertProblems(attestor());
        assertProblems(audit(READER, "reader", "read_repository"));

        push("attestor", LEDGER);
        assertProblems(attestor());
    }

    @Test
    void an_administrator_is_fatal() {
        hosted.account("attestor").administrator = true;

        assertProblems(attestor(), "fatal: the account is an administrator");
    }

    @Test
    void scopes_must_suffice_and_should_not_exceed_the_role() {
        assertProblems(
                audit(OPERATOR, "operator", "read_api", "write_repository"), "fatal: the token lacks the scope api");
        assertProblems(audit(ATTESTOR, "attestor", "write_repository"), "fatal: the token lacks the scope read_api");
        assertProblems(audit(ATTESTOR, "attestor", "api"), "warning: the token may write more");
        assertProblems(audit(READER, "reader", "write_repository"), "fatal: the token may write more");
    }

    @Test
    void a_token_that_expires_soon_and_one_that_the_api_does_not_know_are_named() {
        expires = project.tick().plus(Duration.ofDays(3));
        assertProblems(operator(), "warning: the token expires on 2026-11-23");

        expires = Instant.EPOCH;
        assertProblems(
                audit(READER, "reader", "read_repository"), "warning: GitLab's API does not describe this token");
    }

    @Test
    void the_role_must_allow_the_push() {
        project.members.put(hosted.account("operator"), DEVELOPER);
        assertProblems(
                operator(),
                "fatal: no merge: the account may not push to main",
                "warning: the token may not read the rules");

        project.members.remove(hosted.account("operator"));
        assertProblems(operator(), "fatal: the account may not push to shop/platform/infra");
    }

    @Test
    void branches_that_every_developer_can_push_to_are_fatal() throws IOException {
        project.protectedBranches.clear();
        assertProblems(operator(), "fatal: every Developer can push to main");
        assertProblems(attestor(), "warning: the token sees no rule that will protect " + LEDGER);

        push("attestor", LEDGER);
        project.protectedBranches.put(LEDGER, DEVELOPER);
        assertProblems(attestor(), "fatal: every Developer can push to " + LEDGER);
    }

    @Test
    void for_merges_by_gitlab_the_operator_must_be_allowed_to_merge_but_not_to_push() {
        spec.merge = MergeMode.PullRequest;
        project.protectedBranches.put("main", FakeGitLab.NO_ONE);
        assertProblems(operator(), "warning: the operator may not push to main, so a person must merge");

        project.mergeLevel = FakeGitLab.NO_ONE;
        project.requiredApprovals = 7;
        assertProblems(
                operator(),
                "fatal: no merge: the account may not merge into main",
                "warning: the operator may not push",
                "fatal: main requires 7 approving reviews, but only 6 can be given");
    }

    @Test
    void push_and_tag_rules_are_tested_against_our_commits_and_names() {
        project.pushRule.putAll(Map.of(
                "commit_message_regex", "JIRA-\\d+|^Holdpoint-Change",
                "commit_message_negative_regex", "^WIP",
                "author_email_regex", "@(shop\\.example|holdpoint\\.invalid)$",
                "branch_name_regex", "^(feature|holdpoint)[-/]",
                "deny_delete_tag", true));
        project.protectedTags.addAll(List.of("v*", "*"));

        assertProblems(attestor(), "fatal: the push rule commit_message_regex refuses \"Record approved, entry 1\"");
        assertProblems(
                operator(),
                "fatal: the push rule author_email_regex refuses \"person@requester.holdpoint.invalid\"",
                "warning: a push rule keeps the operator from deleting",
                "warning: the rule * protects the tags");
    }

    @Test
    void settings_that_get_in_the_way_are_named() {
        project.pipelinesMustSucceed = false;
        project.protectedBranches.put("holdpoint*", MAINTAINER);
        project.pushRule.put("commit_committer_check", true);
        hosted.gitlab.version = "18.2.1-ee";

        assertProblems(
                audit(OPERATOR, "ada", "api"),
                "warning: the account is not a bot",
                "warning: a merge request can be merged by hand",
                "fatal: the rule holdpoint* protects Holdpoint's own branches",
                "fatal: a push rule refuses");
        assertProblems(
                attestor(),
                "warning: GitLab 18.2.1-ee may not tell when an approval was given",
                "fatal: a push rule refuses");
    }

    @Test
    void the_message_of_a_merge_is_tested() {
        project.pushRule.put("commit_message_regex", "^(Change|Review) ");
        assertProblems(operator());

        spec.merge = MergeMode.PullRequest;
        assertProblems(operator(), "fatal: the push rule commit_message_regex refuses \"Title (!1)\"");
    }
}
