package dev.holdpoint.e2e.forge;

@InPodLane
class GitLabApprovalTest extends ForgeApprovalContract {
    GitLabApprovalTest() {
        super(GitLabRepository::premium);
    }
}
