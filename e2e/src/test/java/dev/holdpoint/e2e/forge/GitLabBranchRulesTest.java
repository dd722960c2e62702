package dev.holdpoint.e2e.forge;

/** The base branch's rules on the fake GitLab Premium, because GitLab Free has no required approvals. */
@InPodLane
class GitLabBranchRulesTest extends BranchRulesContract {
    GitLabBranchRulesTest() {
        super(folder -> {
            GitLabRepository hosted = GitLabRepository.premium(folder);
            // With GitLab's default method, a squash also gets a merge commit.
            hosted.project.mergeMethod = "ff";
            return hosted;
        });
    }
}
