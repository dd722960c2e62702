package dev.holdpoint.e2e.forge;

class GitLabApprovalTest extends ForgeApprovalContract {
    GitLabApprovalTest() {
        super(GitLabRepository::premium);
    }
}
