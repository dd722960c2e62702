package dev.holdpoint.app.reconcile.scene;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.StackInputs;
import java.util.List;
import java.util.Optional;

/**
 * A change commit beside its base commit, as the change's stack reads them.
 *
 * @param edited the files that differ, sorted
 */
record ChangeDiff(String base, String commit, List<String> edited, StackInputs before, StackInputs after) {
    /** Whether a path is an input of the stack before or after the change. */
    boolean isInput(String path) {
        return after.paths().contains(path) || before.paths().contains(path);
    }

    /** Empty if it cannot be read. */
    Optional<Tree> baseTree() {
        return before.tree() instanceof Tree.Reading.Sound(var files) ? Optional.of(files) : Optional.empty();
    }
}
