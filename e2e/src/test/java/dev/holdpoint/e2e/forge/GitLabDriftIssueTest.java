package dev.holdpoint.e2e.forge;

@InPodLane
class GitLabDriftIssueTest extends DriftIssueContract {
    GitLabDriftIssueTest() {
        super(GitLabRepository::premium);
    }
}
