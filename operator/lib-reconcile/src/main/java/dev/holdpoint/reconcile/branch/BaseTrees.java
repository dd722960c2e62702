package dev.holdpoint.reconcile.branch;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.StackInputs;
import dev.holdpoint.reconcile.Caches;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.modules.ModuleStore;
import java.util.List;
import java.util.function.Supplier;

/**
 * Caches each stack's files at a base commit. Many changes share a base, every reconcile needs it, and a commit's files
 * never change. The values are soft references, so the JVM can reclaim them when memory is short.
 */
final class BaseTrees {
    private static final int KEPT = 16;

    private final Cache<Key, StackInputs> trees =
            Caches.ofSize(KEPT).softValues().build();

    /** @param settings say where the stack's folder is, and what its engine loads */
    private record Key(String stack, String settings, String commit, List<Object> pins) {}

    /** The tree as it was read before, or is read now. One that cannot be read is tried anew each time. */
    StackInputs of(ChangeContext context, String commit, Supplier<StackInputs> read) {
        if (context.settings().stack().getSpec().modules != null) {
            // Whether a branch still holds the commits of shared modules is looked at each time.
            return read.get();
        }
        Key key = new Key(context.stack(), context.settings().digest().hex(), commit, pins(context));
        StackInputs kept = trees.getIfPresent(key);
        if (kept != null) {
            return kept;
        }
        StackInputs fresh = read.get();
        if (fresh.tree() instanceof Tree.Reading.Sound) {
            trees.put(key, fresh);
        }
        return fresh;
    }

    /** What decides the content of downloaded modules. */
    private static List<Object> pins(ChangeContext context) {
        return context.settings().stack().getSpec().moduleDownloads == null
                ? List.of()
                : List.of(
                        context.modules().commit(),
                        context.refs().at(ModuleStore.REF),
                        context.refs().at(context.baseRef()),
                        AppliedCommit.of(context, context.stack()));
    }
}
