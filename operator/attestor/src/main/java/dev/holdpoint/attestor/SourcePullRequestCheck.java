package dev.holdpoint.attestor;

import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.UntrustedRef;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.ParentChanges;
import java.util.Optional;

/**
 * Checks with the attestor's own token what the operator claims about an ordinary pull request: its author, its pushers and its
 * commit. These decide who may not approve.
 */
record SourcePullRequestCheck(ChangeContext context, Forge forge, Changes changes) {
    private ChangeOrigin.PullRequest source() {
        return ChangeOrigin.pullRequest(context.change()).orElseThrow();
    }

    /**
     * The reason why nothing may be approved or released now; empty if the claims are true.
     *
     * @throws Stalled if they can never become true
     */
    Optional<RuntimeException> obstacle(Forge.PullRequest pull) {
        ChangeOrigin.PullRequest source = source();
        if (!new ForgeAccount(forge.address(), pull.author())
                        .userName()
                        .equals(context.change().getSpec().requester)
                || !forge.headRef(source.number()).equals(source.ref())
                || source.branch().map(branch -> !branch.equals(pull.head())).orElse(RefNames.isOwn(pull.head()))) {
            throw new Stalled(
                    "pull request " + source.number()
                            + " has another author or branch than the change names; withdraw the change, and check who can act as the operator");
        }
        if (pull.state() != PullRequestState.Open
                || !pull.base().equals(context.settings().repository().getSpec().baseBranch)) {
            return outdated("is no longer open against the base branch");
        }
        if (!(context.repository().holding(context.refs(), source.ref(), pull.headCommit())
                instanceof UntrustedRef.Here)) {
            return outdated("has a newer commit");
        }
        if (source.parent().isPresent()) {
            // Its edits are built from the parent change, whatever anybody pushes to the branch.
            return ParentChanges.problem(context, changes).map(Unavailable::new);
        }
        PullRequestCommits commits = context.pullRequestCommits();
        if (!commits.source(pull.headCommit()).equals(source.commit())) {
            return outdated("has a newer commit");
        }
        boolean complete = commits.editors(forge.pushes(pull), pull.headCommit()).stream()
                .allMatch(id -> source.pushers().contains(id)
                        || context.settings()
                                .roster()
                                .behind(new ForgeAccount(forge.address(), id))
                                .isEmpty());
        return complete ? Optional.empty() : outdated("has a pusher whom the change does not name");
    }

    private Optional<RuntimeException> outdated(String how) {
        return Optional.of(
                new Unavailable("pull request " + source().number() + " " + how + "; the operator ends this change"));
    }
}
