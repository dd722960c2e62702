package dev.holdpoint.e2e.forge;

@InPodLane
class GitLabPullRequestTest extends PullRequestContract {
    GitLabPullRequestTest() {
        super(GitLabRepository::premium);
    }
}
