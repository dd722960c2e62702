package dev.holdpoint.cli.show;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.review.derive.PreviewOrigin;
import java.util.Optional;

/** Decides whether a published plan is the plan of a commit in the clone. */
record PlannedCommits(ChangeRemote remote) {
    private static final int CONFLICT = 1;

    /**
     * Holdpoint does not plan again after an empty commit or a clean merge of the base branch. A commit therefore also matches if
     * merging it into the base branch gives the same files as merging the planned one.
     */
    boolean matches(PreviewOrigin origin, String commit) {
        if (origin.source().equals(commit)) {
            return true;
        }
        if (remote.git().value("rev-parse", "--is-shallow-repository").equals("true")) {
            throw UserError.badInput(
                    "this clone is shallow, so its commit cannot be compared with the planned one. Run `git fetch --unshallow`, or check out the whole history");
        }
        if (remote.local().commit(origin.source()).isEmpty()) {
            return false;
        }
        String base = remote.fetch(RefNames.shortName(origin.baseRef()))
                .orElseThrow(() -> UserError.badInput(remote.name() + " lacks the base branch " + origin.baseRef()));
        Optional<String> planned = mergedTree(base, origin.source());
        return planned.isPresent() && planned.equals(mergedTree(base, commit));
    }

    private Optional<String> mergedTree(String base, String commit) {
        GitWork.Result merged = remote.git().attempt("merge-tree", "--write-tree", base, commit);
        if (merged.exit() > CONFLICT) {
            throw UserError.badInput(
                    "cannot compare commits with `git merge-tree`, which needs Git 2.38 or later: " + merged.said());
        }
        return merged.exit() == CONFLICT
                ? Optional.empty()
                : Optional.of(merged.output().strip());
    }
}
