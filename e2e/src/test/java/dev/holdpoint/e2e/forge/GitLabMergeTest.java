package dev.holdpoint.e2e.forge;

/** Branch rules and merges on the fake GitLab. */
@InPodLane
class GitLabMergeTest extends MergeContract {
    GitLabMergeTest() {
        super(GitLabRepository::premium);
    }
}
