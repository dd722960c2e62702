package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A resource's leaf values, grouped by path without indices. Sets are unordered, so the values of repeated blocks are
 * grouped together. Documents inside strings, such as Helm values, are parsed too. User-chosen keys, such as the names
 * of labels and environment variables, say nothing about the resource and are omitted, with a few exceptions.
 */
public final class GroupedValues {
    private static final Set<String> CHOSEN = Set.of(
            "tags",
            "tags_all",
            "labels",
            "terraform_labels",
            "effective_labels",
            "user_labels",
            "resource_labels",
            "annotations",
            "env",
            "environment",
            "environment_variables",
            "variables",
            "app_settings",
            "data",
            "binary_data",
            "triggers",
            "keepers");

    /** The attribute that says what a setting is set to. */
    public static final String SETTING = "value";

    private static final List<String> NAMES = List.of("name", "key", "setting_id", "parameter_name");

    private final Catalog catalog;
    private final Map<String, List<Value>> all = new TreeMap<>();

    private GroupedValues(Catalog catalog) {
        this.catalog = catalog;
    }

    /**
     * Of one attribute of a thing.
     *
     * @param resource all of its attributes, without marks
     */
    public static Map<String, List<Value>> of(Catalog catalog, String name, Map<String, Value> resource) {
        GroupedValues grouped = new GroupedValues(catalog);
        if (!CHOSEN.contains(name)) {
            String path = name.equals(SETTING) ? setting(resource).orElse(name) : name;
            grouped.enter(path, resource.getOrDefault(name, Value.nothing()));
        } else if (resource.get(name) instanceof Value.Fields(var words)) {
            grouped.telling(name, words);
        }
        return grouped.all;
    }

    /** Of words that people choose, those that say something to a cluster. */
    private void telling(String path, Map<String, Value> words) {
        words.keySet().stream()
                .filter(word -> NameHeuristic.isActing(word) || VisibilityKeywords.isAnnotation(word))
                .forEach(word -> add(AttributePath.below(path, word), words.get(word)));
    }

    private void enter(String path, Value value) {
        switch (value) {
            case Value.Fields(var entries) ->
                entries.forEach((name, item) -> {
                    if (name.equals(SETTING)) {
                        enter(AttributePath.below(path, setting(entries).orElse(name)), item);
                    } else if (!CHOSEN.contains(name)) {
                        enter(AttributePath.below(path, name), item);
                    } else if (item instanceof Value.Fields(var words)) {
                        telling(AttributePath.below(path, name), words);
                    }
                });
            case Value.Many(var items) -> items.forEach(item -> enter(path, item));
            case Value.Text(var text) ->
                catalog.template(text).ifPresentOrElse(inner -> enter(path, inner), () -> add(path, value));
            case Value.Flag f -> add(path, f);
            case Value.Digits d -> add(path, d);
            case Value.Unknown u -> add(path, u);
            case Value.Secret s -> add(path, s);
            case Value.Null n -> {}
        }
    }

    /** What a {@code value} is of, where a block or a whole thing is one setting: {@code {name = "require_ssl", value = "on"}}. */
    public static Optional<String> setting(Map<String, Value> entries) {
        return NAMES.stream()
                .flatMap(name -> entries.getOrDefault(name, Value.nothing()).plain().stream())
                .findFirst();
    }

    private void add(String path, Value value) {
        all.computeIfAbsent(path, any -> new ArrayList<>()).add(value);
    }
}
