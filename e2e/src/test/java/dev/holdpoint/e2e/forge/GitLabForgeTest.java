package dev.holdpoint.e2e.forge;

@InPodLane
class GitLabForgeTest extends ForgeContract {
    GitLabForgeTest() {
        super(GitLabRepository::premium);
    }
}
