package dev.holdpoint.e2e.forge;

/** Branch rules and merges on the fake GitHub. */
@InPodLane
class GitHubMergeTest extends MergeContract {
    GitHubMergeTest() {
        super(GitHubRepository::withApps);
    }
}
