package dev.holdpoint.reconcile;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Weigher;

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

    /** Entries go once they were not used for longer than a waiting change is left alone. */
    static <K, V> Caffeine<K, V> ofBytes(long most, Weigher<K, V> size) {
        return Caffeine.newBuilder()
                .maximumWeight(most)
                .weigher(size)
                .expireAfterAccess(RequeueIntervals.IDLE.multipliedBy(2))
                .executor(Runnable::run);
    }
}
