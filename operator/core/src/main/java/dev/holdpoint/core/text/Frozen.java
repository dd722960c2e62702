package dev.holdpoint.core.text;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Unmodifiable, order-preserving copies of untrusted collections. {@code Set.copyOf} and {@code Map.copyOf} probe
 * linearly, so the author of a plan or configuration could give all names one hash and make them quadratic. These
 * tables keep colliding keys in a tree (JEP 180), provided that they are {@link Comparable}.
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
