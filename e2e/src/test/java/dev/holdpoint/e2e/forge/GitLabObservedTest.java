package dev.holdpoint.e2e.forge;

/** Stacks that only observe, on the fake GitLab. */
@InPodLane
class GitLabObservedTest extends ObservedContract {
    GitLabObservedTest() {
        super(GitLabRepository::premium);
    }
}
