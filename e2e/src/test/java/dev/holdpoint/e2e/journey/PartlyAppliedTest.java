package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One of a pull request's two stacks fails, and no account may push to the base branch. */
class PartlyAppliedTest extends OnSharedInstallation {
    /** The output is unknown in the plan, so only the apply fails. */
    private static final String FAILING = """
            resource "terraform_data" "record" {
              input = "wrong"
              lifecycle {
                postcondition {
                  condition     = self.output == "right"
                  error_message = "The record is wrong."
                }
              }
            }
            """;

    private String failing;
    private String pull;
    private String extra;

    @Test
    void the_applied_stack_is_merged_through_an_extra_pull_request() throws IOException {
        applyOneOfTwo();
        mergeTheExtraPullRequest();
        asAda().send("PATCH", path(pull), Map.of("state", "closed"));
    }

    @Test
    void the_applied_stack_takes_its_next_change_once_the_extra_pull_request_is_reviewed() throws IOException {
        applyOneOfTwo();
        branch(folder + "-next");
        write(folder + "/dev/worker.tf", resource("worker", "v1"));
        String next = open("Deploy again");
        awaitComment(next, "**Waiting for another change**", "Blocked by https://", "/pulls/" + pull);
        String blocker = found(
                "(holdpoint status \\S+)",
                ada.attempt("holdpoint status " + next).output());
        assertThat(ada.attempt(blocker).output()).containsPattern("Extra pull request: \\S+/pulls/" + extra);

        mergeTheExtraPullRequest();

        awaitPlan(next, "1 to add, 0 to change");
        clickApprove(next, "ben");
        awaitMerge(next);
        assertThat(state("lastOrder")).isEqualTo("2");

        awaitComment(pull, "follow-up for 1 stack");
        asAda().send("PATCH", path(pull), Map.of("state", "closed"));
    }

    private void applyOneOfTwo() throws IOException {
        takeStacks("partial");
        protect("main", Map.of("enable_push", false, "required_approvals", 1));
        failing = folder + "/qa/main.tf";
        edit(file, "v1", "v2");
        write(failing, FAILING);
        pull = open("Deploy to both");
        awaitPlan(pull, "One approval covers all plans");
        expectFailure(pull);
        clickApprove(pull, "ben");

        extra = pullRequest(awaitComment(pull, "Applied 1 of 2 stacks", "Applied, not merged", "/pulls/"));
        assertThat(extra).isNotEqualTo(pull);
        await("Ben is asked to review it", () -> reviewRequests(extra).contains("ben"));
        assertThat(onMain(file)).contains("v1");
    }

    private void mergeTheExtraPullRequest() {
        clickApprove(extra, "ben");
        awaitMerge(extra);
        assertThat(onMain(file)).contains("v2");
        assertThat(onMain(failing)).doesNotContain("wrong");
    }

    @AfterEach
    void restoreTheRules() {
        if (site != null) {
            protect("main", pushers(false, "operator"));
            protect("main", Map.of("required_approvals", 0));
        }
    }
}
