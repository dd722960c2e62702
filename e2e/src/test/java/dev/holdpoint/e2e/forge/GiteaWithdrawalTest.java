package dev.holdpoint.e2e.forge;

import org.junit.jupiter.api.extension.ExtendWith;

/** Withdrawals on a real Gitea. */
@ExtendWith(GiteaExtension.class)
class GiteaWithdrawalTest extends WithdrawalContract {
    GiteaWithdrawalTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    @Override
    String button() {
        return "dismisses that review";
    }

    @Override
    boolean showsTheBlock() {
        return false;
    }
}
