package dev.holdpoint.e2e.forge;

import org.junit.jupiter.api.extension.ExtendWith;

/** Settings by pull request on a real Gitea. */
@ExtendWith(GiteaExtension.class)
class GiteaSettingsTest extends SettingsContract {
    GiteaSettingsTest(HostedRepository.Factory gitea) {
        super(gitea);
    }
}
