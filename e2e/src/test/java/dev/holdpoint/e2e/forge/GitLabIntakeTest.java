package dev.holdpoint.e2e.forge;

/** Ordinary pull requests on the fake GitLab. */
@InPodLane
class GitLabIntakeTest extends IntakeContract {
    GitLabIntakeTest() {
        super(GitLabRepository::hostedFree);
    }
}
