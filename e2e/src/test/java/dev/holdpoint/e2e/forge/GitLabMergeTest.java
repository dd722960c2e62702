package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.ports.forge.Forge.MergeResult;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Branch rules and merges on the fake GitLab. */
@InPodLane
class GitLabMergeTest extends MergeContract {
    GitLabMergeTest() {
        super(GitLabRepository::premium);
    }

    @Test
    void the_pipeline_hides_no_other_rule_and_a_fast_forward_gives_the_head() throws IOException {
        FakeGitLabProject project = ((GitLabRepository) hosted).project;
        hosted.protect(new HostedRepository.Protection(List.of(), 0, false, false, true));
        project.mergeMethod = "ff";
        project.threadsMustBeResolved = true;
        hosted.requestChanges("carl", number, "No.", "more.tf", 1, "Why?");
        pushToMain("other.tf", "");
        setOurStatus(State.PENDING);
        assertThat(unmet())
                .extracting(UnmetRule::text)
                .containsExactly(
                        "carl requested changes, which stands until they approve or somebody selects Remove or Bypass in the merge checks",
                        "a review thread is not resolved",
                        "the branch must be up to date with the base branch");

        project.threadsMustBeResolved = false;
        hosted.review("carl", number, HostedRepository.ReviewAction.APPROVE);
        hosted.updateBranch("ada", number);
        head = pull().headCommit();
        setOurStatus(State.SUCCESS);
        project.mergeLevel = FakeGitLab.NO_ONE;
        assertThat(merge())
                .isEqualTo(
                        new MergeResult.Refused("the operator's account may not merge into main (401 Unauthorized)"));
        project.mergeLevel = FakeGitLab.MAINTAINER;
        assertThat(merge()).isEqualTo(new MergeResult.Merged(head));
    }

    @Test
    void a_job_that_an_empty_commit_omits_keeps_its_newest_result() throws IOException {
        FakeGitLabPipelines pipelines = ((GitLabRepository) hosted).gitlab.pipelines;
        pipelines.onChanges = Set.of("scan");
        hosted.protect(new HostedRepository.Protection(List.of("lint", "scan"), 0, false, false, false));
        String edits = head;
        hosted.check(edits, "lint", State.FAILURE);
        pushEmptyCommit();
        hosted.check(head, "lint", State.SUCCESS);
        assertThat(unmet()).as("GitLab itself would merge").isEmpty();

        Map.of("running", "has not finished", "failed", "failed", "skipped", "was skipped")
                .forEach((state, text) -> {
                    pipelines.report(edits, "scan", state);
                    assertThat(attestor.omittedChecks(pull(), List.of(edits)))
                            .singleElement()
                            .asString()
                            .contains("\"scan\" " + text, edits.substring(0, 8));
                });
        hosted.check(edits, "scan", State.SUCCESS);
        assertThat(attestor.omittedChecks(pull(), List.of(edits))).isEmpty();
    }

    @Test
    void a_push_rule_applies_to_the_message_of_a_merge() {
        ((GitLabRepository) hosted).project.pushRule.put("commit_message_regex", "^INFRA-1 ");

        assertThat(merge()).isInstanceOf(MergeResult.Refused.class);
        assertThat(operator.merge(pull(), head, "INFRA-1 More", BODY, true)).isInstanceOf(MergeResult.Merged.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_omitted_job_is_retried_once_unless_a_person_cancelled_it(boolean byPerson) throws IOException {
        FakeGitLabPipelines pipelines = ((GitLabRepository) hosted).gitlab.pipelines;
        pipelines.onChanges = Set.of("scan");
        hosted.protect(new HostedRepository.Protection(List.of("lint", "scan"), 0, false, false, false));
        String edits = head;
        pipelines.report(edits, "scan", byPerson ? "canceled" : "running");
        hosted.advance(Duration.ofSeconds(5));
        pushEmptyCommit();

        operator.keepChecks(pull().at(edits), head);

        assertThat(omittedAfterPoll(edits)).contains(byPerson ? "was cancelled" : "has not finished");
        pipelines.report(edits, "scan", "canceled");
        assertThat(omittedAfterPoll(edits)).contains("was cancelled");
    }

    private String omittedAfterPoll(String edits) {
        hosted.advance(Duration.ofMinutes(1));
        operator.keepStatuses();
        return attestor.omittedChecks(pull(), List.of(edits)).toString();
    }
}
