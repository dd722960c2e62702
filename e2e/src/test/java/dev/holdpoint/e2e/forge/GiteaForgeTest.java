package dev.holdpoint.e2e.forge;

import org.junit.jupiter.api.extension.ExtendWith;

/** The Gitea adapter on a real Gitea. */
@ExtendWith(GiteaExtension.class)
class GiteaForgeTest extends ForgeContract {
    GiteaForgeTest(HostedRepository.Factory gitea) {
        super(gitea);
    }
}
