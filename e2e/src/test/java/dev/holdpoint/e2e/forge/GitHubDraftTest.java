package dev.holdpoint.e2e.forge;

/** Drafts on the fake GitHub. */
@InPodLane
class GitHubDraftTest extends DraftContract {
    GitHubDraftTest() {
        super(GitHubRepository::withApps);
    }
}
