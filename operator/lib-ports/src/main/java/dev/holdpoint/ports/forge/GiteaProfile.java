package dev.holdpoint.ports.forge;

import java.util.Optional;
import java.util.OptionalInt;

/** The profiles of Gitea and of its fork Forgejo. */
public enum GiteaProfile implements ForgeProfile {
    GITEA,
    FORGEJO;

    @Override
    public boolean nestsGroups() {
        return false;
    }

    @Override
    public String pullRequestPath(long number) {
        return "/pulls/" + number;
    }

    @Override
    public String pullRequestRef(String number) {
        return "refs/pull/" + number + "/head";
    }

    @Override
    public String writeScopes() {
        return "the scopes write:repository, write:issue and read:user";
    }

    @Override
    public String readScope() {
        return "only the scope read:repository";
    }

    @Override
    public boolean readScopeOpensApi() {
        return true;
    }

    @Override
    public Optional<String> userLookupScope() {
        return Optional.of("read:user");
    }

    @Override
    public String accessAdvice() {
        return "Add the account as a collaborator, and check that its token is not limited to public repositories";
    }

    @Override
    public boolean hasGitHubApps() {
        return false;
    }

    @Override
    public boolean hidesBranchRules() {
        return true;
    }

    @Override
    public boolean updatesByRebase() {
        return false;
    }

    @Override
    public boolean updateMayVoidReviews() {
        return true;
    }

    @Override
    public String dismissalAdvice() {
        return "an administrator dismisses that review";
    }

    @Override
    public boolean requiresWholePipeline() {
        return false;
    }

    @Override
    public OptionalInt refsPerPush() {
        return OptionalInt.empty();
    }

    @Override
    public String signingKeyAdvice(Optional<String> email) {
        return "Add it to the operator's account and verify it there"
                + (this == GITEA ? ", or to the server's TRUSTED_SSH_KEYS" : "")
                + ". The server must also sign the operator's merges";
    }
}
