package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Compares values regardless of how a provider writes them: null or a zero value, the order of a list, or the layout of a document. */
public record Spelling(Catalog catalog) {
    private static final Set<String> ZERO = Set.of("", "false", "0");

    public boolean same(Value one, Value other) {
        return one.equals(other) || normal(one).equals(normal(other));
    }

    /** For comparison, never for display: it drops the sensitive marks. */
    Value normal(Value value) {
        return switch (value) {
            case Value.Secret(var inside) -> normal(inside);
            case Value.Unknown unknown -> unknown;
            case Value.Null nothing -> nothing;
            case Value.Flag(var set) -> scalar(Boolean.toString(set));
            case Value.Digits(var digits) -> scalar(digits);
            case Value.Text(var text) ->
                catalog.document(text).map(this::normal).orElseGet(() -> scalar(text.strip()));
            case Value.Many(var items) -> list(items);
            case Value.Fields(var entries) -> {
                Map<String, Value> set = new TreeMap<>(entries);
                set.replaceAll((name, member) -> normal(member));
                set.values().removeIf(Value::isEmpty);
                yield set.isEmpty() ? Value.nothing() : Value.Fields.of(set);
            }
        };
    }

    private static Value scalar(String text) {
        return ZERO.contains(text) ? Value.nothing() : new Value.Text(text);
    }

    /** Policies write a list of one item as that item. */
    private Value list(List<Value> items) {
        List<Value> set =
                items.stream().map(this::normal).filter(it -> !it.isEmpty()).toList();
        if (set.size() <= 1) {
            return set.isEmpty() ? Value.nothing() : set.getFirst();
        }
        return new Value.Many(set.stream()
                .map(item -> Map.entry(item.toString(), item))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList());
    }
}
