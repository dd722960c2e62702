package dev.holdpoint.e2e.forge;

import org.junit.jupiter.api.extension.ExtendWith;

/** Which reviews count on a real Gitea. */
@ExtendWith(GiteaExtension.class)
class GiteaApprovalTest extends ForgeApprovalContract {
    GiteaApprovalTest(HostedRepository.Factory gitea) {
        super(gitea);
    }
}
