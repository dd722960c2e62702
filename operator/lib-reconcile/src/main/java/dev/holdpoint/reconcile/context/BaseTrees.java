package dev.holdpoint.reconcile.context;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.StackInputs;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Trees of stacks at the base commits that changes stand on: many stand on the same one, and every look at each of them
 * needs it. A commit's files never change. Memory that is needed for something else is given back.
 */
final class BaseTrees {
    private static final int KEPT = 16;

    private final Map<Key, SoftReference<StackInputs>> trees = new LinkedHashMap<>();

    /** @param settings say where the stack's folder is, and what its engine loads */
    private record Key(String stack, String settings, String commit) {}

    /** The tree as it was read before, or is read now. One that cannot be read is tried anew each time. */
    StackInputs of(ChangeContext context, String commit, Supplier<StackInputs> read) {
        if (context.settings().stack().getSpec().modules != null) {
            // Whether a branch still holds the commits of shared modules is looked at each time.
            return read.get();
        }
        Key key = new Key(context.stack(), context.settings().digest().hex(), commit);
        Optional<StackInputs> kept = find(key);
        if (kept.isPresent()) {
            return kept.get();
        }
        StackInputs fresh = read.get();
        if (fresh.tree() instanceof Tree.Reading.Sound) {
            keep(key, fresh);
        }
        return fresh;
    }

    private synchronized Optional<StackInputs> find(Key key) {
        return Optional.ofNullable(trees.get(key)).map(SoftReference::get);
    }

    private synchronized void keep(Key key, StackInputs tree) {
        trees.put(key, new SoftReference<>(tree));
        if (trees.size() > KEPT) {
            trees.remove(trees.keySet().iterator().next());
        }
    }
}
