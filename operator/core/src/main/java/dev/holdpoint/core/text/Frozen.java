package dev.holdpoint.core.text;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Unmodifiable copies of what others wrote, in its order. {@code Set.copyOf} and {@code Map.copyOf} probe linearly, and whoever
 * writes a plan or a configuration can give all its names one hash: each is then compared with each. These tables keep such keys
 * in a tree (JEP 180), provided that they are {@link Comparable}.
 */
public final class Frozen {
    private Frozen() {}

    /** Each item once. */
    public static <T> Set<T> set(Collection<? extends T> items) {
        return items.isEmpty() ? Set.of() : Collections.unmodifiableSet(new LinkedHashSet<>(items));
    }

    /** The values themselves are not copied. */
    public static <K, V> Map<K, V> map(Map<? extends K, ? extends V> entries) {
        return entries.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }
}
