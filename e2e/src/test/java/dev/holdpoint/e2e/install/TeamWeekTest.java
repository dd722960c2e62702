package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.cluster.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * A team's repository on pods and a real Gitea: a required CI status, two required reviews, dismissal of stale reviews, squash merges
 * only, and no account that may push to the base branch.
 */
class TeamWeekTest extends OnEmptyCluster {
    private static final String FILE = "live/dev/main.tf";
    private static final String CI = "ci/test";
    private static final String AGENT = " --kubeconfig ~/agent.kubeconfig";
    private static final String DEV = """
            resource "terraform_data" "api" {
              input = { replicas = 1 }
            }

            resource "terraform_data" "cache" {
              input = { memory = 256 }
            }

            resource "terraform_data" "worker" {
              input = { threads = 4 }
            }
            """;

    @Test
    void changes_wait_for_the_teams_rules_and_each_pull_request_becomes_one_commit() throws IOException {
        onEmptyCluster(DEV, cluster -> {
            String start = ada.type("git rev-parse HEAD").strip();
            protectMain();
            installForThree(cluster);

            String first = theAgentReadsTheReviewAndRevisesItsPullRequest();
            redCiHoldsTheApprovedChange(first);
            List<String> others = adaEditsTwoLinesOfOneFileInTwoPullRequests();
            aProgramThatNobodyAllowedIsOnNoBranch();

            assertThat(ada.type("git fetch -q && git log --reverse --format='%s' " + start + "..origin/main")
                            .lines())
                    .containsExactly(
                            "live-dev: Scale the API (#" + first + ")",
                            "More cache (#" + others.get(0) + ")",
                            "More threads (#" + others.get(1) + ")");
            assertThat(ada.type("git log --merges " + start + "..origin/main")).isBlank();
            assertThat(ada.type("git diff --name-only " + start + " origin/main")
                            .strip())
                    .isEqualTo(FILE);
            assertThat(ada.type("git show origin/main:" + FILE))
                    .contains("replicas = 2", "memory = 1024", "threads = 8");
            String root = found(
                    "rosterPin: \"?([0-9a-f]{64})", Files.readString(ada.home().resolve("holdpoint/values.yaml")));
            assertThat(ada.type("holdpoint verify --root " + root))
                    .contains("Approvals kept from an earlier round: 2", "SOUND");
        });
    }

    private void protectMain() {
        gitea.admin()
                .send(
                        "PATCH",
                        REPOSITORY + "/branch_protections/main",
                        Map.of(
                                "enable_push",
                                false,
                                "enable_status_check",
                                true,
                                "status_check_contexts",
                                List.of(CI, "holdpoint"),
                                "required_approvals",
                                2,
                                "dismiss_stale_approvals",
                                true));
        gitea.admin()
                .send(
                        "PATCH",
                        REPOSITORY,
                        Map.of(
                                "has_pull_requests",
                                true,
                                "allow_merge_commits",
                                false,
                                "allow_rebase",
                                false,
                                "allow_rebase_explicit",
                                false,
                                "allow_fast_forward_only_merge",
                                false,
                                "allow_squash_merge",
                                true,
                                "default_merge_style",
                                "squash"));
    }

    private String theAgentReadsTheReviewAndRevisesItsPullRequest() throws IOException {
        edit(FILE, "replicas = 1", "replicas = 30");
        String pull = pullRequest(ada.type("holdpoint propose --title 'Scale the API'" + AGENT));
        String reviewed = awaitPlan(pull, "replicas = 30");
        gitea.user("ben")
                .post(
                        path(pull) + "/reviews",
                        Map.of(
                                "event",
                                "REQUEST_CHANGES",
                                "commit_id",
                                reviewed,
                                "body",
                                "That is too many for dev.",
                                "comments",
                                List.of(Map.of("path", FILE, "new_position", 2, "body", "Two are enough."))));
        Wait.until(
                "the agent can read the review",
                STEP,
                () -> ada.attempt("holdpoint status " + pull + AGENT).output().contains("Two are enough."));

        edit(FILE, "replicas = 30", "replicas = 2");
        assertThat(pullRequest(ada.type("holdpoint propose --title 'Scale the API'" + AGENT)))
                .isEqualTo(pull);
        String revised = awaitPlan(pull, "replicas = 2");
        ada.type("git checkout -q . && git fetch -q && git merge-base --is-ancestor " + reviewed + " " + revised);
        assertThat(asAda().get(path(pull) + "/files").findValuesAsText("filename"))
                .containsExactly(FILE);
        return pull;
    }

    private void redCiHoldsTheApprovedChange(String pull) {
        ci(pull, "failure");
        approve(pull);
        awaitComment(pull, "waiting for the branch rules", CI);
        assertThat(admin.run("get", "ichg", "-A", "-o", "jsonpath={.items[*].status.phase}"))
                .contains("AwaitingApproval")
                .doesNotContain("Appl");

        ci(pull, "success");
        awaitMerge(pull);
    }

    private List<String> adaEditsTwoLinesOfOneFileInTwoPullRequests() throws IOException {
        String cache = open("cache", "More cache", "memory = 256", "memory = 512");
        awaitPlan(cache, "256 -> 512");
        edit(FILE, "memory = 512", "memory = 1024");
        ada.type("git commit -qam 'Even more' && git push -q");
        String worker = open("worker", "More threads", "threads = 4", "threads = 8");
        assertThat(awaitPlan(cache, "256 -> 1024"))
                .isEqualTo(ada.type("git rev-parse cache").strip());
        awaitPlan(worker, "4 -> 8");

        approve(cache);
        approve(worker);
        awaitComment(worker, "waiting for the branch rules");
        ci(cache, "success");
        awaitMerge(cache);
        ci(worker, "success");
        awaitMerge(worker);

        assertThat(String.join("\n", comments(worker)))
                .contains("kept from round 1", "ada")
                .doesNotContain("forge:");
        return List.of(cache, worker);
    }

    private void aProgramThatNobodyAllowedIsOnNoBranch() throws IOException {
        ada.type("git checkout -q main && git pull -q");
        Files.writeString(ada.checkout().resolve("live/dev/hook.tf"), """
                data "terraform_remote_state" "other" {
                  backend = "local"
                  config  = { path = "nobody-allowed-this" }
                }
                """);
        String pull = pullRequest(ada.attempt("holdpoint propose --title 'Read another state'" + AGENT)
                .output());
        awaitComment(pull, "holdpoint allow", "nobody-allowed-this");

        assertThat(ada.type("git fetch -q --tags && git log --remotes --tags --format=%H -- live/dev/hook.tf"))
                .isBlank();
        assertThat(
                        ada.type(
                                "git fetch -q origin '+refs/holdpoint/*:refs/holdpoint/*' && git log --glob='refs/holdpoint/*' --format=%H -- live/dev/hook.tf"))
                .isNotBlank();
    }

    private String open(String branch, String title, String from, String to) throws IOException {
        ada.type("git fetch -q && git checkout -q --no-track -b " + branch + " origin/main");
        edit(FILE, from, to);
        ada.type("git commit -qam '" + title + "' && git push -q -u origin " + branch);
        return asAda().post(REPOSITORY + "/pulls", Map.of("head", branch, "base", "main", "title", title))
                .path("number")
                .asText();
    }

    private void ci(String pull, String state) {
        gitea.admin().post(REPOSITORY + "/statuses/" + head(pull), Map.of("context", CI, "state", state));
    }

    private void approve(String pull) {
        List.of("ben", "cleo").forEach(person -> gitea.user(person).review(path(pull), "APPROVED", head(pull), ""));
    }

    @Override
    void awaitMerge(String pull) {
        super.awaitMerge(pull);
        awaitComment(pull, "Applied");
    }
}
