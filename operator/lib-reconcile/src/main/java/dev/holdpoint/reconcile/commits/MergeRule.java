package dev.holdpoint.reconcile.commits;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.scan.AddedBlocks;
import dev.holdpoint.ports.change.ChangeOrigin;

/** Which edits of one file count as a conflict. */
public enum MergeRule {
    /** As in Git, and so on the forge. */
    GIT,

    /** As in Git, but {@link AddedBlocks} are kept. The forge can merge such a branch only after Holdpoint has updated it. */
    PROPOSAL;

    /** An ordinary pull request keeps Git's rule, because its branch belongs to its author. */
    public static MergeRule of(InfrastructureChange change) {
        return ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest pull
                ? ofBranch(pull.branch().orElse(""))
                : PROPOSAL;
    }

    /** @param branch of a pull request, without {@code refs/heads/} */
    public static MergeRule ofBranch(String branch) {
        return RefNames.isPullRequestBranch(branch) ? PROPOSAL : GIT;
    }
}
