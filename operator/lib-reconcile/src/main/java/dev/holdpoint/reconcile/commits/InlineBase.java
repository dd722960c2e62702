package dev.holdpoint.reconcile.commits;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.change.ChangeOrigin;
import java.util.Optional;

/** Finds the commit on which a change's inline edits were made. */
public final class InlineBase {
    private InlineBase() {}

    /** Empty until it is recorded. A change of an earlier release has only the base of its branch. */
    public static Optional<String> of(InfrastructureChange change) {
        return recorded(change)
                .or(() -> Optional.ofNullable(change.getStatus())
                        .map(status -> status.branch)
                        .map(branch -> branch.base));
    }

    /** Whether the operator has yet to write {@code status.baseCommit}. */
    public static boolean isUnrecorded(InfrastructureChange change) {
        return ChangeOrigin.of(change) instanceof ChangeOrigin.Files
                && recorded(change).isEmpty();
    }

    private static Optional<String> recorded(InfrastructureChange change) {
        return ChangeOrigin.of(change)
                .baseCommit()
                .or(() -> Optional.ofNullable(change.getStatus()).map(status -> status.baseCommit));
    }
}
