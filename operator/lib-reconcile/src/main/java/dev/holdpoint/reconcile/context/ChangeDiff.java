package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.StackInputs;
import dev.holdpoint.review.scan.StaticScan;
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
        return files(before);
    }

    /** Empty if they cannot be read. */
    static Optional<Tree> files(StackInputs inputs) {
        return inputs.tree() instanceof Tree.Reading.Sound(var files) ? Optional.of(files) : Optional.empty();
    }

    /** A stack's inputs at a commit, with the modules of other repositories that it lists. */
    static StackInputs inputs(ChangeContext context, StackSpec stack, String commit) {
        StackInputs own = StaticScan.inputs(path -> context.repository().tree(commit, path), stack);
        return files(own)
                .map(tree -> new StackInputs(
                        StaticScan.whole(tree, stack, module -> ModuleCommits.files(context, module)),
                        own.paths(),
                        own.used()))
                .orElse(own);
    }
}
