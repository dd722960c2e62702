package dev.holdpoint.e2e.forge;

/** With tokens; the tests of the whole path use Apps. */
@InPodLane
class GitHubForgeTest extends ForgeContract {
    GitHubForgeTest() {
        super(GitHubRepository::withTokens);
    }
}
