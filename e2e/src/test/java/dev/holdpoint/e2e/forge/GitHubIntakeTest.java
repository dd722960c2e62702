package dev.holdpoint.e2e.forge;

/** Ordinary pull requests on the fake GitHub. */
@InPodLane
class GitHubIntakeTest extends IntakeContract {
    GitHubIntakeTest() {
        super(GitHubRepository::withApps);
    }
}
