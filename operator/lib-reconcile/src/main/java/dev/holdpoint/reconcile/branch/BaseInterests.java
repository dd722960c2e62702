package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.InputPaths;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ChangeDiff;
import java.util.List;
import java.util.Set;

/**
 * Remembers which paths of the base branch each reviewed change depends on, so that a merge wakes only those that it concerns.
 * No decision depends on it: every reconcile compares the change with the base branch itself.
 */
public final class BaseInterests {
    private final BoundedCache<Interest> byUid = new BoundedCache<>();

    private record Interest(InputPaths before, InputPaths after, List<String> edited) {
        boolean contains(String path) {
            return before.contains(path)
                    || after.contains(path)
                    || edited.stream().anyMatch(file -> RepoPath.isWithin(path, file) || RepoPath.isWithin(file, path));
        }
    }

    void note(String uid, ChangeDiff diff) {
        byUid.put(uid, new Interest(diff.before().paths(), diff.after().paths(), diff.edited()));
    }

    /** False only for a change that waits for reviewers, and is known to read and edit none of these paths. */
    public boolean concerns(InfrastructureChange change, Set<String> touched) {
        Phase phase = ChangeGroup.phase(change);
        return (phase != Phase.AwaitingApproval && phase != Phase.Rejected)
                || byUid.get(change.getMetadata().getUid())
                        .map(interest -> touched.stream().anyMatch(interest::contains))
                        .orElse(true);
    }
}
