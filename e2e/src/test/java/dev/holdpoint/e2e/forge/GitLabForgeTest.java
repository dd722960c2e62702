package dev.holdpoint.e2e.forge;

class GitLabForgeTest extends ForgeContract {
    GitLabForgeTest() {
        super(GitLabRepository::premium);
    }
}
