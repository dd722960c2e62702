package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.runner.ApplyGate;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The roles on GitLab.com's Free tier, where approvals survive a push and the operator cannot reset them. */
@InPodLane
class GitLabFreeTest extends OnForge {
    GitLabFreeTest() {
        super(GitLabRepository::hostedFree);
    }

    @Test
    void an_approval_that_gitlab_still_shows_does_not_approve_the_next_round_until_it_is_given_again()
            throws IOException {
        shop().published().approve("carl");

        shop.moveTheBase();
        shop.roles.publishRound();
        shop.roles.syncPullRequest();
        shop.roles.attest();

        assertThat(shop.status().round).isEqualTo(2);
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes()).isEqualTo(Map.of("carl", "vote-elsewhere"));
        assertThat(hosted.comments(shop.number()).getLast()).contains("@carl", "Revoke approval");

        shop.approve("carl");
        shop.roles.attest();

        assertThat(shop.release()).isInstanceOf(ApplyGate.Opening.Go.class);
    }
}
