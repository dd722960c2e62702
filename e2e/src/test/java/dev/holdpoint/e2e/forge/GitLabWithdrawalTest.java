package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Withdrawals on the fake GitLab. */
class GitLabWithdrawalTest extends WithdrawalContract {
    GitLabWithdrawalTest() {
        super(GitLabRepository::premium);
    }

    /** In the free tier, a request for changes is only shown. */
    @Override
    void allowMergesAgainstRequests() {
        ((GitLabRepository) hosted).project.premium = false;
    }

    @Override
    String button() {
        return "Remove or Bypass";
    }

    @Test
    void the_person_who_rejected_is_mentioned_once_for_each_revision() throws IOException {
        install(ForgeShop::asTeam);
        carlRequestsChanges();
        sync();
        assertThat(shop.page().reviewers()).contains(hosted.id("carl"));
        assertThat(mentions()).isZero();

        revise("less-memory", "locals { more = 2 }\n");
        follow(shop.world.changes().find("agents", "less-memory").orElseThrow());
        sync();
        assertThat(mentions()).isEqualTo(1);

        revise("least-memory", "locals { more = 3 }\n");
        assertThat(mentions()).isEqualTo(2);
    }

    private long mentions() {
        return hosted.comments(shop.number()).stream()
                .filter(it -> it.contains("@carl"))
                .count();
    }
}
