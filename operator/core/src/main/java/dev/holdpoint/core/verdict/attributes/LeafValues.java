package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.Map;
import java.util.TreeMap;

/** A resource's leaf values by path. JSON inside strings, such as container definitions, is parsed too. */
public final class LeafValues {
    private final Catalog catalog;
    private final Map<String, Value> all = new TreeMap<>();

    private LeafValues(Catalog catalog) {
        this.catalog = catalog;
    }

    /** Marks of what is sensitive stay. */
    public static Map<String, Value> of(Value value, Catalog catalog) {
        LeafValues leaves = new LeafValues(catalog);
        leaves.enter("", value);
        return leaves.all;
    }

    private void enter(String path, Value value) {
        switch (value) {
            case Value.Fields(var entries) ->
                entries.forEach((name, item) -> enter(AttributePath.below(path, name), item));
            case Value.Many(var items) -> {
                for (int i = 0; i < items.size(); i++) {
                    enter(AttributePath.below(path, Integer.toString(i)), items.get(i));
                }
            }
            case Value.Text(var text) ->
                catalog.document(text).ifPresentOrElse(inner -> enter(path, inner), () -> all.put(path, value));
            case Value.Secret s -> all.put(path, s);
            case Value.Unknown u -> all.put(path, u);
            case Value.Flag f -> all.put(path, f);
            case Value.Digits d -> all.put(path, d);
            case Value.Null n -> {}
        }
    }
}
