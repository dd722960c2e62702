package dev.holdpoint.e2e.forge;

@InPodLane
class GitHubDriftIssueTest extends DriftIssueContract {
    GitHubDriftIssueTest() {
        super(GitHubRepository::withApps);
    }
}
