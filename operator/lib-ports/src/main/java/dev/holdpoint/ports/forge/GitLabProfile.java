package dev.holdpoint.ports.forge;

import java.util.Optional;
import java.util.OptionalInt;

/** The profile of gitlab.com and self-managed GitLab. */
public enum GitLabProfile implements ForgeProfile {
    GITLAB;

    @Override
    public boolean nestsGroups() {
        return true;
    }

    @Override
    public String pullRequestPath(long number) {
        return "/-/merge_requests/" + number;
    }

    @Override
    public String pullRequestRef(String number) {
        return "refs/merge-requests/" + number + "/head";
    }

    @Override
    public String writeScopes() {
        return "the scopes api and write_repository";
    }

    @Override
    public String readScope() {
        return "only the scope read_repository";
    }

    @Override
    public boolean readScopeOpensApi() {
        return false;
    }

    @Override
    public Optional<String> userLookupScope() {
        return Optional.of("read_user");
    }

    @Override
    public String accessAdvice() {
        return "Add the account as a member of the project or its group. A project or group access token works only there";
    }

    @Override
    public boolean hasGitHubApps() {
        return false;
    }

    @Override
    public boolean hidesBranchRules() {
        return false;
    }

    @Override
    public boolean updatesByRebase() {
        return true;
    }

    @Override
    public boolean updateMayVoidReviews() {
        return false;
    }

    @Override
    public String dismissalAdvice() {
        return "somebody selects Remove or Bypass in the merge checks";
    }

    @Override
    public boolean requiresWholePipeline() {
        return true;
    }

    /** By default, GitLab starts pipelines for four refs of a push, and sends webhooks for three. */
    @Override
    public OptionalInt refsPerPush() {
        return OptionalInt.of(3);
    }

    @Override
    public String signingKeyAdvice(Optional<String> email) {
        return email.map(address -> "Add it as a signing key to the account of " + address)
                .orElse(
                        "Add it as a signing key to a machine account, and put that account's address into the repository's"
                                + " spec.commits.operatorEmail");
    }
}
