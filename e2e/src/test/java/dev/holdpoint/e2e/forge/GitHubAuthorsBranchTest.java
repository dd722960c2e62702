package dev.holdpoint.e2e.forge;

/** A pull request's branch on the fake GitHub. */
@InPodLane
class GitHubAuthorsBranchTest extends AuthorsBranchContract {
    GitHubAuthorsBranchTest() {
        super(GitHubRepository::withApps);
    }
}
