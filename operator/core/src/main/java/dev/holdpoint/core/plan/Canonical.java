package dev.holdpoint.core.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Normalizes a value for comparison, never for display: it drops sensitivity marks, and members that are null or empty,
 * because engines and providers write one for the other.
 */
public final class Canonical {
    /** Names of types in the engines' own JSON ({@code go-cty}'s json package). */
    private static final Set<String> SIMPLE = Set.of("string", "number", "bool", "dynamic");

    private static final Set<String> NESTED = Set.of("object", "tuple", "list", "set", "map");

    private Canonical() {}

    /** The value in this form. */
    public static Value of(Value value) {
        return switch (value) {
            case Value.Secret(var inside) -> of(inside);
            case Value.Many(var items) ->
                new Value.Many(items.stream().map(Canonical::of).toList());
            case Value.Fields(var entries) when isTyped(entries) -> of(entries.get("value"));
            case Value.Fields(var entries) -> {
                Map<String, Value> kept = new TreeMap<>();
                entries.forEach((name, member) -> {
                    Value one = of(member);
                    if (!one.isEmpty()) {
                        kept.put(name, one);
                    }
                });
                yield new Value.Fields(kept);
            }
            case Value.Null n -> n;
            case Value.Unknown u -> u;
            case Value.Flag f -> f;
            case Value.Digits d -> d;
            case Value.Text t -> t;
        };
    }

    /** Attribute → what it holds, to compare. */
    public static Map<String, LeafDigests> digests(Value attributes) {
        Map<String, LeafDigests> found = new HashMap<>();
        if (of(attributes) instanceof Value.Fields(var entries)) {
            entries.forEach((name, value) -> found.put(name, LeafDigests.of(value)));
        }
        return found;
    }

    /** States write a value of any type together with its type, as {@code {"value": 1, "type": "number"}}; plans do not. */
    private static boolean isTyped(Map<String, Value> entries) {
        return entries.size() == 2
                && entries.containsKey("value")
                && entries.containsKey("type")
                && isType(entries.get("type"));
    }

    private static boolean isType(Value type) {
        return switch (type) {
            case Value.Text(var name) -> SIMPLE.contains(name);
            case Value.Many(var parts) ->
                !parts.isEmpty() && parts.getFirst() instanceof Value.Text(var name) && NESTED.contains(name);
            case Value.Secret(var inside) -> isType(inside);
            case Value.Null n -> false;
            case Value.Unknown u -> false;
            case Value.Flag f -> false;
            case Value.Digits d -> false;
            case Value.Fields f -> false;
        };
    }

    /** The value without what stands at a path; lists on the way are entered. */
    public static Value without(Value value, List<String> path) {
        if (path.isEmpty()) {
            return Value.nothing();
        }
        return switch (value) {
            case Value.Many(var items) ->
                new Value.Many(items.stream().map(item -> without(item, path)).toList());
            case Value.Fields(var entries) -> {
                Map<String, Value> rest = new TreeMap<>(entries);
                rest.computeIfPresent(path.getFirst(), (name, member) -> without(member, path.subList(1, path.size())));
                yield new Value.Fields(rest);
            }
            case Value.Secret(var inside) -> without(inside, path);
            case Value.Null n -> n;
            case Value.Unknown u -> u;
            case Value.Flag f -> f;
            case Value.Digits d -> d;
            case Value.Text t -> t;
        };
    }
}
