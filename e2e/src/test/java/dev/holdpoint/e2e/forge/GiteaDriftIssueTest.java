package dev.holdpoint.e2e.forge;

import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(GiteaExtension.class)
class GiteaDriftIssueTest extends DriftIssueContract {
    GiteaDriftIssueTest(HostedRepository.Factory gitea) {
        super(gitea);
    }
}
