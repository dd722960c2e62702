package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @Test
    void the_description_names_the_requester_as_the_roster_does() {
        InfrastructureChange change = change("prod", Phase.Planning);
        change.getSpec().requester = "system:serviceaccount:agents:claude";

        assertThat(new PullRequestText(change).description(RosterNamesTest.ROSTER))
                .contains("`claude (agent)` asks to change the stack `prod`");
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
    void a_comment_keeps_to_the_forges_limit_and_links_to_the_rest() {
        for (Phase phase : List.of(Phase.AwaitingApproval, Phase.Applied)) {
            assertThat(comment(phase, REVIEW, 600))
                    .hasSizeBetween(580, 600)
                    .contains("## One person must approve", "(https://git.example/REVIEW.md)");
        }
    }
}
