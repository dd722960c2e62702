package dev.holdpoint.e2e.forge;

/** The base branch's rules on the fake GitHub. */
@InPodLane
class GitHubBranchRulesTest extends BranchRulesContract {
    GitHubBranchRulesTest() {
        super(GitHubRepository::withApps);
    }
}
