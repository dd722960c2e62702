package dev.holdpoint.e2e.forge;

class GitHubApprovalTest extends ForgeApprovalContract {
    GitHubApprovalTest() {
        super(GitHubRepository::withApps);
    }
}
