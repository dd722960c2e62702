package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.KeptTier;
import dev.holdpoint.api.Phase;
import dev.holdpoint.runner.ApplyGate;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Carl approved round 1 with a click, and the change was planned again with the same result. */
@InPodLane
class GitHubKeptReviewsTest extends OnForge {
    GitHubKeptReviewsTest() {
        super(GitHubRepository::withApps);
    }

    @BeforeEach
    void approveAndPlanAgain() throws IOException {
        shop(settings -> {
                    if (settings instanceof ChangePolicy policy) {
                        policy.getSpec().keepApprovals = List.of(KeptTier.Normal);
                    }
                })
                .published();
        shop.approve("carl");
        shop.roles.attest();
        InfrastructureChange change = shop.roles.change();
        change.getStatus().phase = Phase.Planning;
        change.getStatus().round = 2;
        shop.world.kube.client().resource(change).updateStatus();
        shop.roles.publishRound();
        shop.roles.syncPullRequest();
        shop.roles.attest();
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
    }

    @Test
    void the_review_counts_in_the_next_round() {
        assertThat(shop.status().votes)
                .extracting(vote -> vote.person + " " + vote.decision + " " + vote.keptFrom)
                .containsExactly("carl approve 1");
        assertThat(shop.release()).isInstanceOf(ApplyGate.Opening.Go.class);
    }

    @Test
    void a_kept_review_must_still_stand_at_the_release() {
        hosted.dismiss("carl", shop.number());

        assertThat(shop.release())
                .isEqualTo(new ApplyGate.Opening.Stop("the change no longer has the required approvals"));
    }
}
