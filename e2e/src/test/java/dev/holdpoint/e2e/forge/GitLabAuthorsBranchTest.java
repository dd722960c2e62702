package dev.holdpoint.e2e.forge;

/** A pull request's branch on the fake GitLab. */
@InPodLane
class GitLabAuthorsBranchTest extends AuthorsBranchContract {
    GitLabAuthorsBranchTest() {
        super(GitLabRepository::hostedFree);
    }
}
