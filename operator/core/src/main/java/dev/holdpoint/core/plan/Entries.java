package dev.holdpoint.core.plan;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The entries of a {@link Value.Fields}: immutable, in the order of their names. Rules ask for the hash of a value and for the value
 * without its marks inside their loops, so each is worked out once, as a {@link String} does with its hash.
 */
final class Entries extends AbstractMap<String, Value> {
    private final String[] names;
    private final Value[] values;
    private int hash;
    private Entries bare;

    private Entries(String[] names, Value[] values) {
        this.names = names;
        this.values = values;
    }

    static Entries of(Map<String, Value> map) {
        if (map instanceof Entries same) {
            return same;
        }
        Map<String, Value> sorted =
                map instanceof SortedMap<String, Value> tree && tree.comparator() == null ? map : new TreeMap<>(map);
        return new Entries(
                sorted.keySet().toArray(String[]::new), sorted.values().toArray(Value[]::new));
    }

    /** These very entries where nothing in them is marked. */
    Entries bare() {
        Entries known = bare;
        if (known == null) {
            known = Items.bare(values).map(plain -> new Entries(names, plain)).orElse(this);
            bare = known;
        }
        return known;
    }

    @Override
    public int size() {
        return names.length;
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    @Override
    public Value get(Object name) {
        int place = name instanceof String ? Arrays.binarySearch(names, name) : -1;
        return place < 0 ? null : values[place];
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super Value> each) {
        for (int i = 0; i < names.length; i++) {
            each.accept(names[i], values[i]);
        }
    }

    @Override
    public Set<Entry<String, Value>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return names.length;
            }

            @Override
            public Iterator<Entry<String, Value>> iterator() {
                return new Iterator<>() {
                    private int next;

                    @Override
                    public boolean hasNext() {
                        return next < names.length;
                    }

                    @Override
                    public Entry<String, Value> next() {
                        if (!hasNext()) {
                            throw new NoSuchElementException();
                        }
                        return Map.entry(names[next], values[next++]);
                    }
                };
            }
        };
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Entries same
                ? Arrays.equals(names, same.names) && Arrays.equals(values, same.values)
                : super.equals(other);
    }

    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0) {
            known = super.hashCode();
            hash = known;
        }
        return known;
    }
}
