package dev.holdpoint.e2e.forge;

import static dev.holdpoint.ports.forge.ForgeAudit.Account.ATTESTOR;
import static dev.holdpoint.ports.forge.ForgeAudit.Account.OPERATOR;
import static dev.holdpoint.ports.forge.ForgeAudit.Account.READER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.forge.GiteaSetup;
import dev.holdpoint.devtools.forge.GiteaUser;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.gitea.GiteaAudit;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.ports.git.CommitStyle;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each test starts from the demo's setup on a real Gitea. */
@ExtendWith(GiteaExtension.class)
class GiteaAuditTest {
    private static final AtomicInteger REPOSITORIES = new AtomicInteger();

    private final String name = "audited-" + REPOSITORIES.incrementAndGet();
    private final String repo = "/repos/shop/" + name;
    private final ForgeSpec spec = new ForgeSpec();
    private GiteaServer gitea;
    private GiteaUser admin;

    @BeforeEach
    void repository(GiteaExtension.Running running) {
        gitea = running.server();
        admin = gitea.admin();
        gitea.createRepository("shop", name, List.of("operator", "attestor"));
        admin.post(repo + "/contents/README.md", Map.of("content", "aGkK"));
        branch("holdpoint-ledger");
        GiteaSetup.restrict(gitea, "shop/" + name);
    }

    private void branch(String branch) {
        admin.post(repo + "/branches", Map.of("new_branch_name", branch));
    }

    private List<String> audit(Account account, String token, String base) {
        return new GiteaAudit(
                        new ForgeAddress(gitea.url(), "shop", name),
                        () -> token,
                        Optional.of(Trust.context(gitea.caBundle())),
                        Clock.systemUTC())
                .audit(account, base, spec, CommitStyle.DEFAULT).stream()
                        .map(problem -> (problem.fatal() ? "fatal: " : "warning: ")
                                + (problem.blocksMerge() ? "no merge: " : "") + problem.message() + " -> "
                                + problem.remedy())
                        .toList();
    }

    private List<String> audit(Account account, String user) {
        return audit(account, gitea.token(user), "main");
    }

    private static void assertProblems(List<String> problems, String... beginnings) {
        assertThat(problems).hasSize(beginnings.length);
        for (int i = 0; i < beginnings.length; i++) {
            assertThat(problems.get(i)).startsWith(beginnings[i]);
        }
    }

    @Test
    void the_setup_of_the_demo_passes_on_a_public_and_on_a_private_repository() {
        branch("holdpoint/agents/one");
        for (boolean hidden : List.of(false, true)) {
            admin.send("PATCH", repo, Map.of("private", hidden));
            assertThat(audit(OPERATOR, "operator")).isEmpty();
            assertThat(audit(ATTESTOR, "attestor")).isEmpty();
            assertThat(audit(READER, "reader")).isEmpty();
        }
    }

    @Test
    void accounts_with_too_many_or_too_few_rights_are_named() {
        for (Account account : Account.values()) {
            assertThat(audit(account, admin.name()).getFirst())
                    .startsWith("fatal: the account is a site administrator")
                    .contains(gitea.url() + "/-/admin/users");
        }
        assertProblems(
                audit(READER, "operator"),
                "fatal: the account can push, and apply pods get its token",
                "warning: the token does not need write:issue, write:repository, read:user");
        assertThat(audit(OPERATOR, "reader"))
                .anyMatch(it -> it.startsWith("fatal: the account cannot push ->"))
                .anyMatch(it -> it.startsWith("fatal: the token lacks write:repository, write:issue, read:user"));
        assertProblems(
                audit(OPERATOR, "attestor"),
                "fatal: the token lacks write:issue ->",
                "fatal: no merge: the account cannot push to main",
                "fatal: the account can push to holdpoint-ledger");
        assertProblems(
                audit(ATTESTOR, "operator"),
                "warning: the token does not need write:issue",
                "warning: the account can push to main",
                "fatal: the account cannot push to holdpoint-ledger");

        for (String account : List.of("operator", "reader")) {
            admin.send("PUT", repo + "/collaborators/" + account, Map.of("permission", "admin"));
        }
        assertProblems(audit(OPERATOR, "operator"), "warning: the account administers the repository, so");
        assertProblems(audit(READER, "reader"), "fatal: the account administers the repository or the whole site");
        assertThatThrownBy(() -> audit(OPERATOR, "0".repeat(40), "main"))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("HTTP 401");
    }

    @Test
    void merges_by_gitea_need_no_push_but_rules_that_can_be_met() {
        spec.merge = MergeMode.PullRequest;
        String rule = repo + "/branch_protections/main";
        // The organization's owner is the one person who can approve.
        admin.send("PATCH", rule, Map.of("enable_push", false, "required_approvals", 1));
        assertProblems(
                audit(OPERATOR, "operator"), "warning: the operator may not push to main, so a person must merge");

        admin.send("PATCH", rule, Map.of("enable_merge_whitelist", true, "required_approvals", 2));
        admin.send(
                "PATCH",
                repo,
                Map.of(
                        "has_pull_requests", true,
                        "allow_merge_commits", false,
                        "allow_rebase", false,
                        "allow_rebase_explicit", false,
                        "allow_squash_merge", false,
                        "allow_fast_forward_only_merge", false));
        assertProblems(
                audit(OPERATOR, "operator"),
                "warning: the operator may not push",
                "fatal: no merge: the account cannot merge into main",
                "fatal: main requires 2 approving reviews, but only 1 can be given",
                "fatal: no merge: the repository allows no merge style");
    }

    @Test
    void missing_and_wrong_branch_rules_are_named() {
        String rules = repo + "/branch_protections";
        admin.send(
                "PATCH",
                rules + "/main",
                Map.of("enable_status_check", true, "status_check_contexts", List.of("hold*")));
        assertThat(audit(OPERATOR, "operator")).isEmpty();

        admin.send(
                "PATCH",
                rules + "/main",
                Map.of(
                        "enable_status_check",
                        true,
                        "status_check_contexts",
                        List.of("ci"),
                        "enable_merge_whitelist",
                        true));
        admin.send("PATCH", repo, Map.of("has_pull_requests", true, "autodetect_manual_merge", false));
        branch("holdpoint/agents/one");
        admin.post(rules, Map.of("rule_name", "holdpoint/**"));
        assertProblems(
                audit(OPERATOR, "operator"),
                "warning: the account cannot merge into main",
                "warning: main does not require the status check holdpoint",
                "warning: applied pull requests may show as closed",
                "fatal: the branch holdpoint/agents/one is protected");

        admin.send("DELETE", rules + "/main", null);
        admin.send("DELETE", rules + "/holdpoint-ledger", null);
        assertThat(audit(OPERATOR, "operator").getFirst())
                .startsWith("fatal: the branch main is not protected")
                .contains(gitea.url() + "/shop/" + name + "/settings/branches");
        assertProblems(audit(ATTESTOR, "attestor"), "fatal: the branch holdpoint-ledger is not protected");

        branch("release/#1");
        assertThat(audit(OPERATOR, gitea.token("operator"), "release/#1").getFirst())
                .startsWith("fatal: the branch release/#1 is not protected");
        assertThat(audit(OPERATOR, gitea.token("operator"), "mian").getFirst())
                .startsWith("fatal: the branch mian does not exist");
    }
}
