package dev.holdpoint.e2e.forge;

/** Drafts on the fake GitLab. */
@InPodLane
class GitLabDraftTest extends DraftContract {
    GitLabDraftTest() {
        super(GitLabRepository::hostedFree);
    }
}
