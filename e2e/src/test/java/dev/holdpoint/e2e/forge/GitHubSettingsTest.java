package dev.holdpoint.e2e.forge;

/** Settings by pull request on the fake GitHub. */
@InPodLane
class GitHubSettingsTest extends SettingsContract {
    GitHubSettingsTest() {
        super(GitHubRepository::withApps);
    }
}
