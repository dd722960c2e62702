package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Withdrawals on the fake GitHub. */
class GitHubWithdrawalTest extends WithdrawalContract {
    GitHubWithdrawalTest() {
        super(GitHubRepository::withApps);
    }

    @Override
    String button() {
        return "dismisses that review";
    }

    @Test
    void unreject_counts_after_a_dismissal_and_an_approval() throws IOException {
        install(ForgeShop::asTeam);
        carlRequestsChanges();
        hosted.dismissRejection("carl", shop.number());
        shop.approve("carl");
        assertThat(hosted.forge("attestor").reviews(shop.number()))
                .extracting(review -> review.decision().word())
                .containsExactly("reject", "approve");
        revise("less-memory", "locals { more = 2 }\n");

        carlWithdraws();
        shop.approve("ada");
        attestUntil("the order", () -> shop.status().phase == Phase.Approved);
    }
}
