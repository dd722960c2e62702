package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** A document in which the order of lists says nothing, as of those who have a role: to compare, never to show. */
public final class Unordered {
    private Unordered() {}

    /** Whether two texts hold the same document, written otherwise. */
    public static boolean same(Catalog catalog, Value one, Value other) {
        return one.plain()
                .flatMap(catalog::document)
                .map(Unordered::of)
                .filter(document -> other.plain()
                        .flatMap(catalog::document)
                        .map(Unordered::of)
                        .filter(document::equals)
                        .isPresent())
                .isPresent();
    }

    private static Value of(Value document) {
        return sorted(Canonical.of(document));
    }

    private static Value sorted(Value value) {
        return switch (value) {
            case Value.Many(var items) ->
                new Value.Many(items.stream()
                        .map(Unordered::sorted)
                        .sorted(Comparator.comparing(Value::toString))
                        .toList());
            case Value.Fields(var entries) -> {
                Map<String, Value> all = new TreeMap<>();
                entries.forEach((name, item) -> all.put(name, sorted(item)));
                yield Value.Fields.of(all);
            }
            case Value.Null n -> n;
            case Value.Unknown u -> u;
            case Value.Flag f -> f;
            case Value.Digits d -> d;
            case Value.Text t -> t;
            case Value.Secret s -> s;
        };
    }
}
