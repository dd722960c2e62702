package dev.holdpoint.reconcile;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What is remembered by a name, as a desk does of its runs by their Jobs': a bounded number, the oldest goes first. */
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
