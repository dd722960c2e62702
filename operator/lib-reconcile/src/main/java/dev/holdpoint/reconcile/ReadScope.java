package dev.holdpoint.reconcile;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Says where the current thread's reads of the cluster come from. Outside any scope, each read is a request to the API server. Only
 * {@link ChangeReconciler} opens a cached scope, and only a {@link Look} leaves it.
 */
public final class ReadScope {
    private static final ThreadLocal<ReadScope> CURRENT = new ThreadLocal<>();

    private final boolean cached;
    private final Map<List<String>, Object> settings = new HashMap<>();

    private ReadScope(boolean cached) {
        this.cached = cached;
    }

    /** Ends a cached scope that has met a write, or a read that no cache answers. */
    static final class NotCached extends RuntimeException {
        NotCached() {
            super(null, null, false, false);
        }
    }

    /** Runs one step or one batch on the API server's facts. Each settings object is read at its first use. */
    public static <T> T afresh(Supplier<T> decision) {
        return new ReadScope(false).run(decision);
    }

    static Look cached(Supplier<Look> look) {
        return new ReadScope(true).run(look);
    }

    public static boolean isCached() {
        return CURRENT.get() != null && CURRENT.get().cached;
    }

    static void requireFresh() {
        if (isCached()) {
            throw new NotCached();
        }
    }

    @SuppressWarnings("unchecked")
    static <T> T once(List<String> key, Supplier<T> read) {
        Map<List<String>, Object> known = CURRENT.get() == null ? new HashMap<>() : CURRENT.get().settings;
        if (!known.containsKey(key)) {
            known.put(key, read.get());
        }
        return (T) known.get(key);
    }

    private <T> T run(Supplier<T> work) {
        ReadScope outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return work.get();
        } finally {
            CURRENT.set(outer);
        }
    }
}
