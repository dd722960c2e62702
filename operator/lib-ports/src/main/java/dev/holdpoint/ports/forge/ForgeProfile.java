package dev.holdpoint.ports.forge;

import dev.holdpoint.api.ForgeType;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The differences between forges that code outside their adapters must know. No method has a default, so a new forge
 * cannot inherit another one's behaviour.
 */
public interface ForgeProfile {
    static ForgeProfile of(ForgeType type) {
        return switch (type) {
            case Gitea -> GiteaProfile.GITEA;
            case Forgejo -> GiteaProfile.FORGEJO;
            case GitHub -> GitHubProfile.GITHUB;
            case GitLab -> GitLabProfile.GITLAB;
        };
    }

    /** Each form of {@link #pullRequestRef}, for a caller that does not know the forge. */
    static List<String> allPullRequestRefs(String number) {
        return Stream.of(ForgeType.values())
                .map(type -> of(type).pullRequestRef(number))
                .distinct()
                .toList();
    }

    /** Whether a repository's owner can be a path of several groups. */
    boolean nestsGroups();

    /** The path of a pull request's page below the repository's, with a leading slash. */
    String pullRequestPath(long number);

    /**
     * The ref of a pull request's head.
     *
     * @param number or {@code *} for a pattern
     */
    String pullRequestRef(String number);

    /** The rights of the operator's token, which also suffice for the attestor. Follows "a token with". */
    String writeScopes();

    /** The rights of the token of apply runs. Follows "a token with". */
    String readScope();

    /** Whether a token with only {@link #readScope} can see its repository through the API. */
    boolean readScopeOpensApi();

    /** The scope that a token needs to look up users; empty if any token may. */
    Optional<String> userLookupScope();

    /** Advice for a token that cannot see a repository that exists, without a full stop at the end. */
    String accessAdvice();

    /** Whether the roles can sign in as GitHub Apps. */
    boolean hasGitHubApps();

    /** Whether a writer cannot read that the base branch requires up-to-date branches or signed commits. */
    boolean hidesBranchRules();

    /** Whether the only button that updates an outdated branch rebases it, which counts as a push of edits. */
    boolean updatesByRebase();

    /**
     * Whether a review becomes stale when the lines around an edit change, and a writer cannot read if it still counts.
     */
    boolean updateMayVoidReviews();

    /** How people end a request for changes that blocks the merge, without approving. Follows "until". */
    String dismissalAdvice();

    /** Whether a branch requires its whole pipeline to succeed, instead of checks by name. */
    boolean requiresWholePipeline();

    /** The most refs that one push may move if each is to get its pipelines and webhooks; empty for no limit. */
    OptionalInt refsPerPush();

    /**
     * Where the operator's public key goes if commits must be signed, without a full stop at the end.
     *
     * @param email the address of the operator's commits, if the settings name one
     */
    String signingKeyAdvice(Optional<String> email);
}
