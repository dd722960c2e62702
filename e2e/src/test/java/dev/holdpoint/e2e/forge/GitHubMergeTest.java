package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.ports.forge.Forge.MergeResult;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Branch rules and merges on the fake GitHub. */
@InPodLane
class GitHubMergeTest extends MergeContract {
    GitHubMergeTest() {
        super(GitHubRepository::withApps);
    }

    private GitHubRepository github() {
        return (GitHubRepository) hosted;
    }

    @Test
    void code_owners_threads_and_an_outdated_branch_are_named() throws IOException {
        github().state.codeOwner = Optional.of(github().server.account("dora"));
        github().rule(
                        "pull_request",
                        Map.of("require_code_owner_review", true, "required_review_thread_resolution", true));
        github().rule("required_status_checks", Map.of("strict_required_status_checks_policy", true));
        hosted.requestChanges("carl", number, "No.", "more.tf", 1, "Why?");
        hosted.review("carl", number, HostedRepository.ReviewAction.APPROVE);
        pushToMain("other.tf", "");

        assertThat(unmet())
                .extracting(UnmetRule::text)
                .containsExactly(
                        "the base branch requires an approving review by a code owner",
                        "a review thread is not resolved",
                        "the branch must be up to date with the base branch");
        assertThat(merge())
                .isInstanceOfSatisfying(
                        MergeResult.Refused.class, it -> assertThat(it.why()).contains("code owner", "not up to date"));
    }

    @Test
    void classic_protection_is_read_without_administration_and_decides_the_method() {
        github().state.classic = Map.of(
                "requiredApprovingReviewCount",
                1,
                "requiresLinearHistory",
                true,
                "requiredStatusCheckContexts",
                List.of("ci/test"));
        assertThat(unmet())
                .extracting(UnmetRule::kind)
                .containsExactly(UnmetRule.Kind.CHECK_MISSING, UnmetRule.Kind.REVIEWS);

        hosted.check(head, "ci/test", State.SUCCESS);
        hosted.review("carl", number, HostedRepository.ReviewAction.APPROVE);
        github().state.computing = true;
        assertThat(attestor.unmetRules(pull())).extracting(UnmetRule::kind).containsExactly(UnmetRule.Kind.UNKNOWN);
        assertThat(operator.merge(pull(), head, "More", BODY, true)).isInstanceOf(MergeResult.NotYet.class);
        github().state.computing = false;
        assertThat(merge()).isInstanceOf(MergeResult.Merged.class);
        assertThat(onMain("--format=%s")).isEqualTo("More (#1)\nEdit main.tf");
    }

    @Test
    void a_check_must_come_from_its_app_and_is_unknown_without_the_permission() {
        github().rule(
                        "required_status_checks",
                        Map.of("required_status_checks", List.of(Map.of("context", "ci/test", "integration_id", 15))));
        hosted.check(head, "ci/test", State.SUCCESS);
        assertThat(unmet()).extracting(UnmetRule::kind).containsExactly(UnmetRule.Kind.CHECK_MISSING);

        Forge.PullRequest pull = pull();
        long counted = github().github.counted();
        attestor.unmetRules(pull);
        assertThat(github().github.counted()).as("asking again is free").isEqualTo(counted);

        github().github.apps.install("attestor", Set.of("contents:write", "pull_requests:read"));
        assertThat(hosted.forge("attestor").unmetRules(pull)).singleElement().satisfies(rule -> {
            assertThat(rule.kind()).isEqualTo(UnmetRule.Kind.UNKNOWN);
            assertThat(rule.text()).contains("\"ci/test\"", "Checks: read");
        });
    }

    @Test
    void a_merge_queue_is_listed_and_not_used() {
        github().rule("merge_queue", Map.of());
        String entry = "refs/heads/gh-readonly-queue/main/pr-1-" + head;
        github().state.git.set(entry, head);
        github().state.git.set("refs/heads/gh-readonly-queue/main-2/pr-2-" + head, head);

        assertThat(operator.mergeQueue("main")).isEqualTo(Map.of(entry, head));
        assertThat(merge())
                .isEqualTo(new MergeResult.Refused("the base branch has a merge queue, which Holdpoint does not use"));
    }

    @Test
    void classic_protection_can_require_signatures_which_a_rebase_loses() {
        github().state.classic = Map.of("requiresSignatures", true);
        github().state.mergeMethods = Set.of("rebase");
        assertThat(attestor.unmetSignatures(pull(), false, any -> false))
                .extracting(UnmetRule::kind)
                .containsExactly(UnmetRule.Kind.MERGE_REFUSED, UnmetRule.Kind.SETTINGS);
    }

    @Test
    void each_workflow_run_counts_with_its_latest_attempt() {
        hosted.protect(new HostedRepository.Protection(List.of("ci/test"), 0, false, false, false));
        finish(1, "cancelled");
        finish(2, "failure");
        finish(3, "success");
        assertThat(unmet()).extracting(UnmetRule::kind).containsExactly(UnmetRule.Kind.CHECK_FAILED);
        finish(2, "success");
        assertThat(unmet()).isEmpty();
        finish(4, "cancelled");
        assertThat(unmet()).extracting(UnmetRule::kind).containsExactly(UnmetRule.Kind.CHECK_FAILED);
    }

    @Test
    void a_newer_run_of_the_same_workflow_and_event_supersedes_a_failure() {
        hosted.protect(new HostedRepository.Protection(List.of("ci/test"), 0, false, false, false));
        runWorkflow(7, "pull_request", "failure");
        runWorkflow(7, "pull_request", "skipped");
        runWorkflow(7, "push", "success");
        runWorkflow(8, "pull_request", "success");
        assertThat(unmet()).extracting(UnmetRule::text).containsExactly("the required check \"ci/test\" failed");

        runWorkflow(7, "pull_request", "success");
        assertThat(unmet()).isEmpty();

        github().github.apps.install("attestor", Set.of("contents:write", "pull_requests:read", "checks:read"));
        assertThat(hosted.forge("attestor").unmetRules(pull()))
                .singleElement()
                .asString()
                .contains("failed in an earlier run", "Actions: read");
    }

    @Test
    void a_waiting_pull_request_is_queried_rarely_but_after_activity_and_before_it_passes() {
        github().state.classic =
                Map.of("requiredApprovingReviewCount", 1, "requiredStatusCheckContexts", List.of("ci/test"));
        hosted.check(head, "ci/test", State.PENDING);
        assertThat(queriesWhileWaiting(20)).isLessThan(8);

        hosted.review("carl", number, HostedRepository.ReviewAction.APPROVE);
        assertThat(unmet()).extracting(UnmetRule::kind).containsExactly(UnmetRule.Kind.CHECK_PENDING);
        assertThat(queriesWhileWaiting(5)).isLessThan(4);

        // A lost right is no activity on the pull request.
        github().state.collaborators.remove(github().server.account("carl"));
        hosted.check(head, "ci/test", State.SUCCESS);
        assertThat(unmet()).extracting(UnmetRule::kind).containsExactly(UnmetRule.Kind.REVIEWS);
    }

    private long queriesWhileWaiting(int reads) {
        Forge.PullRequest pull = pull();
        int before = hosted.requests().size();
        for (int read = 0; read < reads; read++) {
            hosted.advance(Duration.ofSeconds(10));
            attestor.unmetRules(pull);
            attestor.unmetSignatures(pull, false, any -> false);
        }
        return hosted.requests().stream()
                .skip(before)
                .filter(it -> it.endsWith("/graphql"))
                .count();
    }

    private void runWorkflow(long workflow, String event, String conclusion) {
        int suite = github().state.workflowRuns.size() + 1;
        github().state.workflowRuns.add(new FakeGitHubState.WorkflowRun(suite, head, workflow, event));
        finish(suite, conclusion);
    }

    private void finish(int workflowRun, String conclusion) {
        hosted.check(head, "ci/test", State.SUCCESS);
        github().state
                .checkRuns
                .getLast()
                .fields()
                .put("conclusion", conclusion)
                .putObject("check_suite")
                .put("id", workflowRun);
    }
}
