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

class PullRequestTextTest {
    private static final String REVIEW = "## One person must approve this plan.\n\n" + "A line.\n".repeat(200);

    private static String comment(Phase phase, String review, int limit) {
        InfrastructureChange change = new InfrastructureChange();
        change.setSpec(new ChangeSpec());
        change.getSpec().source = new ChangeSource();
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = phase;
        change.getStatus().round = 1;
        return new PullRequestText(change).comment("", Optional.of(review), "https://git.example/REVIEW.md", limit);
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
