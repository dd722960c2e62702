package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.ExpiryRule;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.Quantity;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.template.ImplicitProtections;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Reads one block of a resource as the catalog describes it. An unknown value gets the meaning that deletes most. */
record ExpiryReader(ExpiryRule rule, Value block) {

    /** @param resource without sensitivity marks */
    static Stream<ExpiryReader> of(TypeFacts facts, Value resource) {
        return facts.traits().expires().stream()
                .flatMap(rule -> values(resource, rule.in()).map(block -> new ExpiryReader(rule, block)));
    }

    /** The non-empty values at a path. An undecided value on the way stands for all below it. */
    private static Stream<Value> values(Value value, String path) {
        if (value instanceof Value.Many(var items)) {
            return items.stream().flatMap(item -> values(item, path));
        }
        if (path.isEmpty() || isUndecided(value)) {
            return Stream.of(value).filter(it -> !it.isEmpty());
        }
        String[] steps = path.split("\\.", 2);
        return values(value.at(steps[0]).getFirst(), steps.length == 1 ? "" : steps[1]);
    }

    private static boolean isUndecided(Value value) {
        return value instanceof Value.Unknown || ImplicitProtections.isUndecided(value);
    }

    /** Providers write 0 or -1 for a number that is not set. */
    private Stream<Value> set(String path) {
        return values(block, path)
                .filter(it -> it.plain()
                        .flatMap(Quantity::of)
                        .map(number -> number.signum() >= (rule.zero() ? 0 : 1))
                        .orElse(true));
    }

    private static Stream<String> texts(Stream<Value> values) {
        return values.filter(it -> !isUndecided(it)).flatMap(it -> it.plain().stream());
    }

    /** Equal for an unchanged rule. Of a resource that is itself a rule, only the rule's attributes count. */
    Value content() {
        return rule.in().isEmpty()
                ? new Value.Many(Stream.of(
                                rule.after(),
                                rule.versions(),
                                rule.when().keySet(),
                                rule.least(),
                                rule.prefix(),
                                rule.only())
                        .flatMap(Collection::stream)
                        .<Value>map(path -> new Value.Many(values(block, path).toList()))
                        .toList())
                : block;
    }

    Stream<Expiry> expiries() {
        if (!rule.when().entrySet().stream().allMatch(it -> mayBe(it.getKey(), it.getValue()))) {
            return Stream.empty();
        }
        if (rule.after().isEmpty() && rule.versions().isEmpty()) {
            return expiries(
                    "",
                    rule.archived().entrySet().stream()
                            .anyMatch(it ->
                                    texts(set(it.getKey())).anyMatch(word -> Exposed.warns(it.getValue(), word))));
        }
        return Stream.concat(rule.after().stream(), rule.versions().stream())
                .filter(age -> set(age).findAny().isPresent())
                .flatMap(age -> expiries(age, rule.versions().contains(age)));
    }

    private Stream<Expiry> expiries(String age, boolean oldVersions) {
        SortedMap<String, String> thresholds = new TreeMap<>();
        // Azure's age of a version includes its time as current data. A snapshot is never current.
        boolean sinceReplaced = oldVersions && !age.endsWith("version.delete_after_days_since_creation");
        texts(set(age)).forEach(value -> thresholds.put(sinceReplaced ? "days" : name(age), value));
        rule.least().stream()
                .filter(path -> oldVersions || !isOfVersions(path))
                .forEach(path -> texts(set(path)).forEach(value -> thresholds.put(name(path), value)));
        boolean known = Stream.of(List.of(age), rule.when().keySet(), rule.least(), rule.prefix(), rule.only())
                .flatMap(Collection::stream)
                .flatMap(this::set)
                .noneMatch(ExpiryReader::isUndecided);
        List<Value> prefixes = rule.prefix().stream()
                .flatMap(path -> {
                    // One unknown item of a list may be the empty prefix. An unknown alternative attribute is only
                    // unset.
                    List<Value> items = values(block, path).toList();
                    return items.stream().anyMatch(ExpiryReader::isUndecided) || hasEmptyItem(path)
                            ? Stream.empty()
                            : items.stream();
                })
                .toList();
        SortedMap<String, Set<String>> filters = filters();
        return (prefixes.isEmpty() ? Stream.of("") : texts(prefixes.stream()))
                .map(prefix -> new Expiry(
                        rule.in().isEmpty() ? age : rule.in(), oldVersions, thresholds, prefix, filters, known));
    }

    private boolean mayBe(String path, Set<String> patterns) {
        List<Value> values = values(block, path).toList();
        return values.isEmpty()
                ? patterns.contains(Traits.ABSENT)
                : values.stream()
                        .anyMatch(it -> isUndecided(it)
                                || Exposed.warns(patterns, it.plain().orElse("")));
    }

    /** An empty prefix or suffix in a list matches everything. */
    private boolean hasEmptyItem(String path) {
        return block.at(path).stream()
                .anyMatch(it ->
                        it instanceof Value.Many(var items) && items.stream().anyMatch(Value::isEmpty));
    }

    private boolean isOfVersions(String path) {
        return rule.versions().stream().anyMatch(age -> age.startsWith(path.split("\\.", 2)[0] + "."));
    }

    private SortedMap<String, Set<String>> filters() {
        SortedMap<String, Set<String>> filters = new TreeMap<>();
        BiConsumer<String, Value> add = (name, value) -> filters.computeIfAbsent(name, any -> new TreeSet<>())
                .add(value.plain().orElse(Exposed.UNKNOWN));
        rule.only().stream()
                .filter(path -> !hasEmptyItem(path))
                .forEach(path -> set(path).forEach(value -> {
                    if (value instanceof Value.Fields(var fields) && !isUndecided(value)) {
                        tags(fields).forEach((key, tag) -> add.accept("tag " + key, tag));
                    } else if (!isUndecided(value) || set(path).count() > 1) {
                        add.accept(name(path), value);
                    }
                }));
        return filters;
    }

    /** A tag is an entry of a map, or a block with its key and value. */
    private static Map<String, Value> tags(Map<String, Value> fields) {
        Value value = fields.getOrDefault("value", fields.get("Value"));
        return Stream.of("key", "Key", "name")
                .filter(key -> value != null && fields.containsKey(key))
                .findFirst()
                .map(key -> Map.of(fields.get(key).plain().orElse(Exposed.UNKNOWN), value))
                .orElse(fields);
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
