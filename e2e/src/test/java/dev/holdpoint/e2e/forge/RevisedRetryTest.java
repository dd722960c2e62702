package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.APPROVE;
import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.REQUEST_CHANGES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.ports.run.RunKind;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An agent revises a change whose apply has failed. With the real roles and engine, on the fake GitHub. */
class RevisedRetryTest extends OnBusyStacks {
    RevisedRetryTest() {
        super(GitHubRepository::withApps);
    }

    @BeforeEach
    @Override
    void createResources() throws Exception {
        install(false, false, OnBusyStacks::adjust);
        copy = cloneAs("ada");
        copy.git("fetch", "-q", "origin", "main");
    }

    private DayProposal add(String value, String supersedes) {
        DayProposal proposal = proposal(AGENTS.getFirst(), 0, value, file("app"));
        create(proposal, spec -> {
            spec.source = inline("resource \"terraform_data\" \"added\" {\n  input = \"" + value + "\"\n}\n");
            spec.source.files.getFirst().path = "app/added.tf";
            spec.source.files.getFirst().operation = EditOperation.Create;
            spec.supersedes = supersedes;
        });
        return proposal;
    }

    /** The change is approved, and its apply pod is lost. */
    private void fail(DayProposal proposal) throws Exception {
        awaitCounted(proposal);
        number = status(proposal).pullRequest.number;
        stacks.playing = run -> run.kind() != RunKind.APPLY;
        click("carl", proposal, APPROVE);
        stacks.workUntil("the pod", () -> stacks.runs.waiting().stream().anyMatch(run -> run.kind() == RunKind.APPLY));
        stacks.runs.waiting().forEach(stacks.runs::end);
        stacks.playing = run -> true;
        stacks.workUntil("the failure", () -> status(proposal).phase == Phase.Failed);
        settle();
    }

    private void settle() throws Exception {
        for (int i = 0; i < 4; i++) {
            stacks.work();
        }
    }

    private void retry(int sequence) throws Exception {
        hosted.comment("ada", number, "/holdpoint plan");
        stacks.workUntil("the retry", () -> phases(sequence).containsValue(Phase.AwaitingApproval));
        settle();
        hosted.advance(Duration.ofMinutes(1));
        hosted.review("carl", number, APPROVE);
        settle();
    }

    @Test
    void a_revision_keeps_the_pull_request_and_ends_its_approved_retry() throws Exception {
        DayProposal failed = add("replaced", null);
        fail(failed);
        intervene(InterventionRequest.Action.PAUSE, "app");
        retry(1);

        DayProposal revision = add("revised", failed.name);
        awaitCounted(revision);
        settle();
        click("ben", revision, REQUEST_CHANGES);
        intervene(InterventionRequest.Action.RESUME, "app");
        settle();

        assertThat(stacks.state("app")).doesNotContain("replaced");
        assertThat(hosted.pullRequests()).containsExactly(number);
        assertThat(phases(1)).containsValue(Phase.Withdrawn);
        assertThat(phases(2)).isEmpty();
        assertThat(hosted.comments(number))
                .anyMatch(it -> it.contains("a revision of the agent's change takes its place"))
                .as("replies to the old command")
                .noneMatch(it -> it.contains("holdpoint:reply"));

        click("ben", revision, APPROVE);
        awaitMerged(revision);
        assertThat(git("show", "main:app/added.tf")).contains("revised");
    }

    @Test
    void a_revision_that_fails_too_is_retried_only_by_a_new_comment() throws Exception {
        DayProposal failed = add("replaced", null);
        fail(failed);
        intervene(InterventionRequest.Action.PAUSE, "app");
        retry(1);
        DayProposal revision = add("revised", failed.name);
        awaitCounted(revision);
        intervene(InterventionRequest.Action.RESUME, "app");
        settle();

        fail(revision);
        assertThat(phases(2)).isEmpty();
        assertThat(hosted.comments(number).getLast()).contains("/holdpoint plan");

        retry(2);
        awaitMerge();
        assertThat(hosted.pullRequests()).containsExactly(number);
        assertThat(stacks.state("app")).contains("revised");
    }

    @Test
    void a_fix_that_a_person_pushed_is_not_pushed_away() throws Exception {
        DayProposal failed = add("replaced", null);
        fail(failed);
        String branch = status(failed).pullRequest.branch;
        String fix = cloneAs("dora")
                .checkout(branch)
                .commit("app/fix.tf", "locals { fixed = true }\n")
                .push(branch);
        settle();

        DayProposal revision = add("revised", failed.name);
        awaitCounted(revision);
        settle();

        assertThat(status(revision).pullRequest.number).isNotEqualTo(number);
        assertThat(hosted.page(number).state()).isEqualTo(PullRequestState.Open);
        assertThat(hosted.page(number).headCommit()).isEqualTo(fix);
    }
}
