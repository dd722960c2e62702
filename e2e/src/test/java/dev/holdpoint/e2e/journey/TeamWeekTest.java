package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A team's repository on pods and a real Gitea: a required CI status, two required reviews, dismissal of stale reviews, squash merges
 * only, and no account that may push to the base branch.
 */
class TeamWeekTest extends OnSharedInstallation {

    private static final String CI = "ci/test";

    @Test
    void a_revised_change_waits_for_ci_and_becomes_one_commit() throws IOException {
        takeStacks("team");
        String start = ada.type("git rev-parse HEAD").strip();
        protectMain();
        String pull = theAgentReadsTheReviewAndRevisesItsPullRequest();
        redCiHoldsTheApprovedChange(pull);
        assertThat(ada.type("git fetch -q && git log --format='%s' " + start + "..origin/main")
                        .lines())
                .containsExactly(stack + ": Scale the API (#" + pull + ")");
    }

    @Test
    void changes_wait_for_the_teams_rules_and_each_pull_request_becomes_one_commit() throws IOException {
        takeStacks("team");
        String start = ada.type("git rev-parse HEAD").strip();
        int kept = keptApprovals();
        protectMain();

        String first = theAgentReadsTheReviewAndRevisesItsPullRequest();
        redCiHoldsTheApprovedChange(first);
        List<String> others = adaEditsTwoLinesOfOneFileInTwoPullRequests();
        aProgramThatNobodyAllowedIsOnNoBranch();

        assertThat(ada.type("git fetch -q && git log --reverse --format='%s' " + start + "..origin/main")
                        .lines())
                .containsExactly(
                        stack + ": Scale the API (#" + first + ")",
                        "More cache (#" + others.get(0) + ")",
                        "More threads (#" + others.get(1) + ")");
        assertThat(ada.type("git log --merges " + start + "..origin/main")).isBlank();
        assertThat(ada.type("git diff --name-only " + start + " origin/main").strip())
                .isEqualTo(file);
        assertThat(ada.type("git show origin/main:" + file)).contains("replicas = 2", "memory = 1024", "threads = 8");
        assertThat(keptApprovals()).isEqualTo(kept + 2);
    }

    /** In the whole ledger, which other journeys write too. */
    private int keptApprovals() throws IOException {
        return Pattern.compile("Approvals kept from an earlier round: (\\d+)")
                .matcher(verifyLedger())
                .results()
                .mapToInt(it -> Integer.parseInt(it.group(1)))
                .sum();
    }

    private void protectMain() {
        protect(
                "main",
                Map.of(
                        "enable_push",
                        false,
                        "status_check_contexts",
                        List.of(CI, "holdpoint"),
                        "required_approvals",
                        2,
                        "dismiss_stale_approvals",
                        true));
        allowOnlySquash(true);
    }

    @AfterEach
    void restoreTheRules() {
        if (site != null) {
            protect("main", pushers(false, "operator"));
            protect(
                    "main",
                    Map.of(
                            "status_check_contexts",
                            List.of("holdpoint"),
                            "required_approvals",
                            0,
                            "dismiss_stale_approvals",
                            false));
            allowOnlySquash(false);
        }
    }

    private void allowOnlySquash(boolean only) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "has_pull_requests",
                true,
                "allow_squash_merge",
                true,
                "default_merge_style",
                only ? "squash" : "merge"));
        List.of("allow_merge_commits", "allow_rebase", "allow_rebase_explicit", "allow_fast_forward_only_merge")
                .forEach(style -> settings.put(style, !only));
        gitea.admin().send("PATCH", REPOSITORY, settings);
    }

    private String theAgentReadsTheReviewAndRevisesItsPullRequest() throws IOException {
        edit(file, "replicas = 1", "replicas = 30");
        String pull = propose("Scale the API");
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
                                List.of(Map.of("path", file, "new_position", 2, "body", "Two are enough."))));
        await(
                "the agent can read the review",
                () -> ada.attempt("holdpoint status " + pull + AGENT).output().contains("Two are enough."));

        edit(file, "replicas = 30", "replicas = 2");
        assertThat(propose("Scale the API")).isEqualTo(pull);
        String revised = awaitPlan(pull, "replicas = 2");
        // Gitea dismisses all approvals some seconds after a push, and a review request voids an earlier approval.
        awaitBensReview(pull, "is stale", review -> review.path("stale").asBoolean());
        awaitBensReview(
                pull,
                "is requested again",
                review -> review.path("state").asText().equals("REQUEST_REVIEW"));
        ada.type("git checkout -q . && git fetch -q && git merge-base --is-ancestor " + reviewed + " " + revised);
        assertThat(asAda().get(path(pull) + "/files").findValuesAsText("filename"))
                .containsExactly(file);
        return pull;
    }

    private void awaitBensReview(String pull, String what, Predicate<JsonNode> condition) {
        await(
                "Ben's review " + what,
                () -> asAda().get(path(pull) + "/reviews")
                        .valueStream()
                        .filter(review -> review.at("/user/login").asText().equals("ben"))
                        .anyMatch(condition));
    }

    private void redCiHoldsTheApprovedChange(String pull) {
        ci(pull, "failure");
        clickApprove(pull, "ben", "cleo");
        awaitComment(pull, "waiting for the branch rules", CI);
        assertThat(admin.run(
                        "get",
                        "ichg",
                        "-A",
                        "-o",
                        "jsonpath={.items[?(@.status.stack=='" + stack + "')].status.phase}"))
                .contains("AwaitingApproval")
                .doesNotContain("Appl");

        ci(pull, "success");
        awaitApplied(pull);
    }

    private List<String> adaEditsTwoLinesOfOneFileInTwoPullRequests() throws IOException {
        String cache = open("cache", "More cache", "memory = 256", "memory = 512");
        awaitPlan(cache, "+ memory = 512");
        edit(file, "memory = 512", "memory = 1024");
        ada.type("git commit -qam 'Even more' && git push -q");
        String worker = open("worker", "More threads", "threads = 4", "threads = 8");
        assertThat(awaitPlan(cache, "- memory = 256", "+ memory = 1024"))
                .isEqualTo(ada.type("git rev-parse " + folder + "-cache").strip());
        awaitPlan(worker, "+ threads = 8");

        clickApprove(cache, "ben", "cleo");
        clickApprove(worker, "ben", "cleo");
        awaitComment(worker, "waiting for the branch rules");
        ci(cache, "success");
        awaitApplied(cache);
        ci(worker, "success");
        awaitApplied(worker);

        assertThat(String.join("\n", comments(worker)))
                .contains("kept from round 1", "ada")
                .doesNotContain("forge:");
        return List.of(cache, worker);
    }

    private void aProgramThatNobodyAllowedIsOnNoBranch() throws IOException {
        branch(folder + "-hook");
        String hook = folder + "/dev/hook.tf";
        write(hook, """
                data "terraform_remote_state" "other" {
                  backend = "local"
                  config  = { path = "nobody-allowed-this" }
                }
                """);
        String pull = pullRequest(ada.attempt("holdpoint propose --title 'Read another state'" + AGENT)
                .output());
        awaitComment(pull, "holdpoint allow", "nobody-allowed-this");

        assertThat(ada.type("git fetch -q --tags && git log --remotes --tags --format=%H -- " + hook))
                .isBlank();
        assertThat(ada.type(
                        "git fetch -q origin '+refs/holdpoint/*:refs/holdpoint/*' && git log --glob='refs/holdpoint/*' --format=%H -- "
                                + hook))
                .isNotBlank();
    }

    private String open(String branch, String title, String from, String to) throws IOException {
        branch(folder + "-" + branch);
        edit(file, from, to);
        return open(title);
    }

    private void ci(String pull, String state) {
        gitea.admin().post(REPOSITORY + "/statuses/" + head(pull), Map.of("context", CI, "state", state));
    }

    private void awaitApplied(String pull) {
        awaitMerge(pull);
        awaitComment(pull, "Applied");
    }
}
