package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.runner.ApplyGate;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The roles on GitLab.com's Free tier, where approvals survive a push and the operator cannot reset them. */
@InPodLane
class GitLabFreeTest extends OnForge {
    GitLabFreeTest() {
        super(GitLabRepository::hostedFree);
    }

    /** With the same effects the merge request keeps its head, and only the approval's time tells the rounds apart. */
    @ParameterizedTest(name = "other effects: {0}")
    @CsvSource({"true, vote-elsewhere", "false, vote-too-early"})
    void an_approval_that_gitlab_still_shows_does_not_approve_the_next_round_until_it_is_given_again(
            boolean otherEffects, String rule) throws IOException {
        shop().published().approve("carl");
        Instant approved =
                hosted.forge("attestor").reviews(shop.number()).getFirst().submitted();
        hosted.advance(Duration.ofMinutes(1));
        shop.datePlans(approved.plusSeconds(30));

        shop.moveTheBase();
        if (otherEffects) {
            shop.roles.planThreshold(6);
        }
        shop.roles.publishRound();
        shop.roles.syncPullRequest();
        shop.roles.attest();

        assertThat(shop.status().round).isEqualTo(2);
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes()).isEqualTo(Map.of("carl", rule));
        assertThat(hosted.comments(shop.number()).getLast()).contains("@carl", "Revoke approval");

        shop.approve("carl");
        shop.roles.attest();

        assertThat(shop.release()).isInstanceOf(ApplyGate.Opening.Go.class);
    }
}
