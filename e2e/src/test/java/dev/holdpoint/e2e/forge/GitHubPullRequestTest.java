package dev.holdpoint.e2e.forge;

@InPodLane
class GitHubPullRequestTest extends PullRequestContract {
    GitHubPullRequestTest() {
        super(GitHubRepository::withApps);
    }
}
