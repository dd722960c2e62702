package dev.holdpoint.reconcile;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A thread-safe map of bounded size, for data such as a run's inputs by Job name. The oldest entry is evicted first, so
 * a new entry is always kept.
 */
public final class BoundedCache<V> {
    private static final int MAX_ENTRIES = 1000;

    private final Map<String, V> all = new LinkedHashMap<>();

    /** Takes the place of what was remembered by this name. */
    public synchronized void put(String job, V value) {
        all.put(job, value);
        if (all.size() > MAX_ENTRIES) {
            all.remove(all.keySet().iterator().next());
        }
    }

    /** Nothing is remembered by this name from now on. */
    public synchronized void forget(String job) {
        all.remove(job);
    }

    /** Empty also when there was no room for it any more. */
    public synchronized Optional<V> get(String job) {
        return Optional.ofNullable(all.get(job));
    }
}
