package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.EditScope;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Refs;
import java.util.List;

/**
 * The branch that a change is built on and merged into.
 *
 * @param branch short name of the repository's base branch
 * @param base the commit of that branch that the change is based on
 * @param scope the folders that the change may edit
 */
public record BaseBranch(String branch, String base, EditScope scope) {

    /** Checks the settings' own words. */
    public BaseBranch {
        String stackPath = scope.stackPath();
        if (!stackPath.isEmpty() && !RepoPath.problem(stackPath).isEmpty()) {
            throw new Stalled("spec.path of the stack is not a folder: " + RepoPath.problem(stackPath)
                    + ". Correct the InfrastructureStack.");
        }
        for (String shared : scope.sharedPaths()) {
            if (!RepoPath.problem(shared).isEmpty()) {
                throw new Stalled("spec.sharedPaths of the stack has \"" + EditRules.printable(shared)
                        + "\", which is not a folder: " + RepoPath.problem(shared)
                        + ". Write it from the repository's root, such as modules.");
            }
        }
    }

    /** For a stack without shared folders. */
    public BaseBranch(String branch, String base, String stackPath) {
        this(branch, base, new EditScope(stackPath, List.of()));
    }

    /**
     * A change built for the first time stands on the head of the base branch; the caller records {@link #base}.
     *
     * @throws Stalled when the remote has no such branch
     */
    public static BaseBranch head(String branch, Refs refs, String stackPath) {
        String head = refs.at(RefNames.HEADS + branch)
                .orElseThrow(() -> new Stalled("The remote has no branch " + branch
                        + ". Correct spec.baseBranch of the ChangeRepository, or push that branch."));
        return new BaseBranch(branch, head, stackPath);
    }

    /** Full name of the base branch. */
    public String ref() {
        return RefNames.HEADS + branch;
    }
}
