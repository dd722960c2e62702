package dev.holdpoint.review.engine;

import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Value;
import java.io.IOException;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The marked values of resources by address, stored as JSON because a verdict reads few of them. */
final class LazyValues extends AbstractMap<String, Value> {
    private record Stored(Lazy values, Lazy sensitive) {}

    private final Map<String, Stored> stored = new LinkedHashMap<>();

    void add(String address, Lazy values, Lazy sensitive) {
        stored.put(address, new Stored(values.unparsed(), sensitive.unparsed()));
    }

    @Override
    public Value get(Object address) {
        Stored found = stored.get(address);
        try {
            return found == null
                    ? null
                    : Marks.lay(
                            found.values().unparsed().value(),
                            Value.nothing(),
                            found.sensitive().unparsed().value());
        } catch (IOException e) {
            // A string exceeds the parser's limit, so any part of the resource may be sensitive.
            return new Value.Secret(Value.unknown());
        }
    }

    @Override
    public boolean containsKey(Object address) {
        return stored.containsKey(address);
    }

    @Override
    public int size() {
        return stored.size();
    }

    @Override
    public Set<String> keySet() {
        return Collections.unmodifiableSet(stored.keySet());
    }

    @Override
    public Set<Map.Entry<String, Value>> entrySet() {
        return stored.keySet().stream()
                .collect(Collectors.toMap(it -> it, this::get))
                .entrySet();
    }
}
