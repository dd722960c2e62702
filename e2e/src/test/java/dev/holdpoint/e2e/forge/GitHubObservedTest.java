package dev.holdpoint.e2e.forge;

/** Stacks that only observe, on the fake GitHub. */
@InPodLane
class GitHubObservedTest extends ObservedContract {
    GitHubObservedTest() {
        super(GitHubRepository::withApps);
    }
}
