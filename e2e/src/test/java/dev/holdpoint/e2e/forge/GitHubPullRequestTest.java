package dev.holdpoint.e2e.forge;

class GitHubPullRequestTest extends PullRequestContract {
    GitHubPullRequestTest() {
        super(GitHubRepository::withApps);
    }
}
