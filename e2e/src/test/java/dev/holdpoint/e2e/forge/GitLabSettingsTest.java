package dev.holdpoint.e2e.forge;

/** Settings by pull request on the fake GitLab. */
@InPodLane
class GitLabSettingsTest extends SettingsContract {
    GitLabSettingsTest() {
        super(GitLabRepository::premium);
    }
}
