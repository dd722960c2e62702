package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.QueueStatus;
import dev.holdpoint.api.StagingState;
import dev.holdpoint.api.StagingStatus;
import dev.holdpoint.api.VoteStatus;
import dev.holdpoint.core.approval.Roster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PullRequestTextTest {
    private static final String REVIEW = "## One person must approve this plan.\n\n" + "A line.\n".repeat(200);

    static InfrastructureChange change(String stack, Phase phase) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName("more");
        change.setSpec(new ChangeSpec());
        change.getSpec().source = new ChangeSource();
        change.getSpec().stacks = List.of(stack);
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = phase;
        change.getStatus().round = 1;
        return change;
    }

    private static String comment(Phase phase, String review, int limit) {
        return new PullRequestText(change("prod", phase))
                .comment("", Optional.of(review), "https://git.example/REVIEW.md", "", limit);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            prod,  Double the memory,       prod: Double the memory
            prod,  prod: Double the memory, prod: Double the memory
            prod,  WIP: more [skip ci],     prod: WIP: more (skip ci)
            wip,   More,                    Stack wip: More
            draft, draft: More,             Stack draft: More
            """)
    void the_title_reads_as_a_commit_subject_and_never_makes_a_draft(String stack, String title, String shown) {
        InfrastructureChange change = change(stack, Phase.Planning);
        change.getSpec().title = title;

        assertThat(new PullRequestText(change).title()).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource({
        "1,position 1",
        "3,position 3",
        "4,between positions 4 and 10",
        "30,between positions 11 and 30",
        "31,beyond position 30"
    })
    void a_waiting_change_shows_its_place_in_the_plan_queue(int position, String place) {
        InfrastructureChange change = change("prod", Phase.Planning);
        change.getStatus().queue = new QueueStatus();
        assertThat(comment(change)).doesNotContain("queue");

        change.getStatus().queue.position = position;
        assertThat(comment(change)).contains("\nWaiting in the plan queue: " + place + ".\n");
    }

    @Test
    void the_description_names_the_requester_as_the_roster_does() {
        InfrastructureChange change = change("prod", Phase.Planning);
        change.getSpec().requester = "system:serviceaccount:agents:claude";

        assertThat(new PullRequestText(change).description(RosterNamesTest.ROSTER))
                .contains("`claude (agent)` asks to change the stack `prod`");
    }

    private static String comment(InfrastructureChange change) {
        return new PullRequestText(change).comment("", Optional.of(REVIEW), "https://git.example/REVIEW.md", "", 9000);
    }

    static VoteStatus approval(String person, Integer keptFrom) {
        VoteStatus vote = new VoteStatus();
        vote.person = person;
        vote.decision = "approve";
        vote.keptFrom = keptFrom;
        return vote;
    }

    @ParameterizedTest
    @EnumSource(names = {"AwaitingApproval", "Approved"})
    void an_approved_change_lists_the_branch_rules_that_it_waits_for_as_text(Phase phase) {
        InfrastructureChange change = change("prod", phase);
        change.getStatus().approvals = "2/2";
        change.getStatus().message =
                "approved, and waiting for the branch rules: the check <b>ci</b> failed; @dora requests changes (profile: evaluation)";

        assertThat(new PullRequestText(change).summary()).isEqualTo("Approved, waiting for the branch rules");
        assertThat(comment(change))
                .containsSubsequence(
                        "**Approved, waiting for the branch rules**",
                        "\n\n- the check `<b>ci</b>` failed\n- `@dora` requests changes\n\n",
                        REVIEW)
                .doesNotContain("Waiting for approval");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            approved, and waiting for staging: not applied    | Approved, waiting for staging
            approved, and not applied yet: changes are frozen | Approved, waiting for an apply window
            """)
    void an_approved_change_says_what_else_blocks_it(String message, String summary) {
        InfrastructureChange change = change("prod", Phase.AwaitingApproval);
        change.getStatus().message = message;

        assertThat(comment(change)).containsSubsequence("**" + summary + "**", message, REVIEW);
    }

    @Test
    void the_first_line_links_to_the_review_and_says_which_approvals_are_kept() {
        InfrastructureChange change = change("prod", Phase.AwaitingApproval);
        change.getStatus().round = 3;
        change.getStatus().approvals = "2/3";
        change.getStatus().votes = List.of(approval("ada", 1), approval("ben", 2), approval("ben", null));

        assertThat(comment(change))
                .contains("\n**Waiting for approval (2 of 3)** · approved by `ada` (kept from round 1), `ben`"
                        + " · [REVIEW.md](https://git.example/REVIEW.md)\n");
    }

    @Test
    void an_applied_change_that_a_person_must_merge_says_so_above_the_folded_review() {
        InfrastructureChange change = change("prod", Phase.Applied);
        change.getStatus().nextActor = "platform";
        change.getStatus().message = "applied; the forge refuses the merge";

        assertThat(comment(change))
                .containsSubsequence(
                        "**Applied, not merged**",
                        "[!WARNING]",
                        "platform team must act",
                        "the forge refuses the merge",
                        "<details>");
    }

    @Test
    void a_review_that_is_cut_keeps_the_addresses_to_type_the_command_and_the_closing_line() {
        InfrastructureChange change = change("prod", Phase.AwaitingApproval);
        change.getStatus().plan = new PlanStatus();
        change.getStatus().plan.digest = "a".repeat(64);
        change.getStatus().plan.confirm = List.of("aws_db_instance.prod");
        String review = REVIEW + SetupLine.of(List.of(Roster.SOLO), List.of());

        assertThat(new PullRequestText(change).comment("", Optional.of(review), "https://git.example/R", "", 1000))
                .hasSizeLessThanOrEqualTo(1000)
                .containsSubsequence(
                        "too long", "`aws_db_instance.prod`", "holdpoint approve agents/more", "no second person");
    }

    @Test
    void an_ended_change_folds_its_review_and_the_review_can_be_taken_from_either_comment() {
        String waiting = comment(Phase.AwaitingApproval, REVIEW, 9000);
        String applied = comment(Phase.Applied, REVIEW, 9000);

        assertThat(waiting).doesNotContain("<details>");
        assertThat(applied).containsSubsequence("**Applied**", "<details>", REVIEW, "</details>");
        assertThat(PullRequestText.reviewIn(waiting)).contains(REVIEW);
        assertThat(PullRequestText.reviewIn(applied)).contains(REVIEW);
    }

    @Test
    void a_comment_names_its_stack_round_and_approvals_once_and_says_how_to_approve_until_it_ends() {
        InfrastructureChange change = change("x", Phase.AwaitingApproval);
        change.getStatus().approvals = "0/1";
        change.getSpec().source.pullRequest = new PullRequestSource();
        change.getSpec().source.pullRequest.number = 1L;
        change.getSpec().source.pullRequest.sequence = 1;
        change.getSpec().source.pullRequest.commit = "a".repeat(40);
        Optional<String> review = Optional.of(
                Review.of(Corpus.model(Corpus.bytes("14-scale-service.json"), Optional.of(EngineComparison.SUBJECT))));

        assertThat(new PullRequestText(change).comment("", review, "", "", 9000))
                .contains(
                        "**Waiting for approval** · commit " + "a".repeat(40) + "\n",
                        "One person must",
                        "Stack x.",
                        "How to approve")
                .containsOnlyOnce("round 1");
        change.getStatus().phase = Phase.Applied;
        assertThat(new PullRequestText(change).comment("", review, "", "", 9000))
                .containsSubsequence("stack `x`", "round 1", "<details>", "desired_count")
                .doesNotContain("How to approve", "holdpoint approve");
    }

    @Test
    void a_comment_keeps_to_the_forges_limit_and_links_to_the_rest() {
        for (Phase phase : List.of(Phase.AwaitingApproval, Phase.Applied)) {
            assertThat(comment(phase, REVIEW, 600))
                    .hasSizeBetween(580, 600)
                    .contains("## One person must approve", "(https://git.example/REVIEW.md)");
        }
    }

    @Test
    void staging_that_is_not_needed_is_left_to_the_note_in_the_review() {
        InfrastructureChange change = change("prod", Phase.AwaitingApproval);
        StagingStatus staging = new StagingStatus();
        staging.round = 1;
        staging.state = StagingState.NotNeeded;
        change.getStatus().staging = staging;
        assertThat(comment(change)).contains("Staging: not needed");

        staging.untested = List.of("live/prod/main.tf");
        assertThat(comment(change)).doesNotContain("Staging");

        staging.state = StagingState.Passed;
        assertThat(comment(change)).contains("Staging: passed");
    }
}
