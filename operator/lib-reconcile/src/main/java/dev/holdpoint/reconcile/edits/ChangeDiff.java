package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.StackInputs;
import dev.holdpoint.core.scan.Submodules;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.modules.ModuleCommits;
import dev.holdpoint.reconcile.modules.PinnedModules;
import dev.holdpoint.review.scan.StaticScan;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * A change commit beside its base commit, as the change's stack reads them.
 *
 * @param edited the files that differ, sorted
 */
public record ChangeDiff(String base, String commit, List<String> edited, StackInputs before, StackInputs after) {
    /** Whether a path is an input of the stack before or after the change. */
    public boolean isInput(String path) {
        return after.paths().contains(path) || before.paths().contains(path);
    }

    /** Empty if it cannot be read. */
    public Optional<Tree> baseTree() {
        return files(before);
    }

    /** Empty if they cannot be read. */
    public static Optional<Tree> files(StackInputs inputs) {
        return inputs.tree() instanceof Tree.Reading.Sound(var files) ? Optional.of(files) : Optional.empty();
    }

    /** The inputs of the context's stack at a commit, with its modules from outside the repository. */
    public static StackInputs inputs(ChangeContext context, StackSpec stack, String commit) {
        return inputs(context, context.stack(), stack, commit);
    }

    /** The same for any stack of the repository. */
    static StackInputs inputs(ChangeContext context, String name, StackSpec stack, String commit) {
        return inputs(
                context,
                stack,
                commit,
                stack.moduleDownloads == null ? ModulePackage.Supply.NONE : PinnedModules.at(context, name, commit));
    }

    public static StackInputs inputs(
            ChangeContext context, StackSpec stack, String commit, ModulePackage.Supply downloads) {
        Function<String, List<TreeEntry>> listing = path -> context.repository().tree(commit, path);
        Submodules submodules =
                new Submodules(listing, context.settings().repository().getSpec().url, downloads);
        StackInputs own = StaticScan.inputs(stack.moduleDownloads == null ? listing : submodules::list, stack);
        Tree.Reading tree =
                submodules.findings().isEmpty() ? own.tree() : new Tree.Reading.Refused(submodules.findings());
        if (tree instanceof Tree.Reading.Sound(var files)) {
            tree = StaticScan.whole(files, stack, module -> ModuleCommits.files(context, module), downloads);
        }
        if (tree instanceof Tree.Reading.Sound(var files)) {
            tree = submodules.recordedIn(files, Objects.requireNonNullElse(stack.path, ""));
        }
        return new StackInputs(tree, own.paths(), own.used());
    }
}
