package dev.holdpoint.e2e.forge;

import org.junit.jupiter.api.extension.ExtendWith;

/** Drafts on a real Gitea. */
@ExtendWith(GiteaExtension.class)
class GiteaDraftTest extends DraftContract {
    GiteaDraftTest(HostedRepository.Factory gitea) {
        super(gitea);
    }
}
