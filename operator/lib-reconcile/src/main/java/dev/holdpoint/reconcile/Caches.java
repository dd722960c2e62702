package dev.holdpoint.reconcile;

import com.github.benmanes.caffeine.cache.Caffeine;

/**
 * Configures caches of values that can be computed again. A full cache evicts by frequency and may drop a new entry;
 * data whose newest entries must be kept belongs in a {@link BoundedCache}.
 */
public final class Caches {
    private Caches() {}

    /** Eviction runs on the calling thread, so the bound does not depend on a background pool. */
    public static Caffeine<Object, Object> ofSize(int entries) {
        return Caffeine.newBuilder().maximumSize(entries).executor(Runnable::run);
    }
}
