package dev.holdpoint.e2e.forge;

/** The base branch's rules on the fake GitLab. */
@InPodLane
class GitLabBranchRulesTest extends BranchRulesContract {
    GitLabBranchRulesTest() {
        super(GitLabRepository::hostedFree);
    }
}
