package dev.holdpoint.e2e.forge;

@InPodLane
class GitHubApprovalTest extends ForgeApprovalContract {
    GitHubApprovalTest() {
        super(GitHubRepository::withApps);
    }
}
