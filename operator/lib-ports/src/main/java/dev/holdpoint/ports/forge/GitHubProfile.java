package dev.holdpoint.ports.forge;

import java.util.Optional;
import java.util.OptionalInt;

/** The profile of github.com and GitHub Enterprise. */
public enum GitHubProfile implements ForgeProfile {
    GITHUB;

    @Override
    public boolean nestsGroups() {
        return false;
    }

    @Override
    public String pullRequestPath(long number) {
        return "/pull/" + number;
    }

    @Override
    public String pullRequestRef(String number) {
        return "refs/pull/" + number + "/head";
    }

    @Override
    public String writeScopes() {
        return "read and write access to Contents, Pull requests and Commit statuses";
    }

    @Override
    public String readScope() {
        return "only read access to Contents";
    }

    @Override
    public boolean readScopeOpensApi() {
        return true;
    }

    @Override
    public Optional<String> userLookupScope() {
        return Optional.empty();
    }

    @Override
    public String accessAdvice() {
        return "Check that the account has accepted its invitation. A fine-grained token sees only the selected"
                + " repositories of its resource owner, and only after the organization has approved it, where that is"
                + " required. It does not work for an outside collaborator, or for a collaborator on another person's"
                + " repository: use a GitHub App (--operator-app) or a classic token there";
    }

    @Override
    public boolean hasGitHubApps() {
        return true;
    }

    @Override
    public boolean hidesBranchRules() {
        return false;
    }

    @Override
    public boolean updatesByRebase() {
        return false;
    }

    @Override
    public boolean updateMayVoidReviews() {
        return false;
    }

    @Override
    public String dismissalAdvice() {
        return "somebody dismisses that review";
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
        return email.map(address -> "Add it as a signing key to the account of " + address)
                .orElse(
                        "Add it as a signing key to a machine account, and put that account's address into the repository's"
                                + " spec.commits.operatorEmail");
    }
}
