package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The values that an action changes at one {@link GroupedValues} path, for any resource type.
 *
 * @param before all values at the path, across repeated blocks; empty for a new resource
 * @param after the same after the change
 */
public record ChangedValues(String path, List<Value> before, List<Value> after) {
    /** A longer text counts as a match: it is parsed once for all checks, but would be searched once for each word. */
    private static final int LONGEST_SEARCHED = 1 << 20;
    /**
     * Of those attributes alone that may have to do with something: most have not, and to read all documents in them takes long.
     *
     * @param words of which one stands, in these letters, in each name or value that is looked for
     */
    public static List<ChangedValues> in(Catalog catalog, List<String> words, Value before, Value after) {
        if (!(after instanceof Value.Fields(var now))) {
            return List.of();
        }
        Map<String, Value> old = before instanceof Value.Fields(var fields) ? fields : Map.of();
        List<ChangedValues> found = new ArrayList<>();
        for (String attribute : now.keySet()) {
            Value was = old.getOrDefault(attribute, Value.nothing());
            Value is = now.get(attribute);
            if (!is.equals(was) && (mentions(attribute, words) || mentions(is, words) || mentions(was, words))) {
                Map<String, List<Value>> there = GroupedValues.of(catalog, attribute, old);
                Map<String, List<Value>> then = GroupedValues.of(catalog, attribute, now);
                Set<String> paths = new TreeSet<>(there.keySet());
                paths.addAll(then.keySet());
                paths.forEach(path -> found.add(new ChangedValues(
                        path, there.getOrDefault(path, List.of()), then.getOrDefault(path, List.of()))));
            }
        }
        return found;
    }

    private static boolean mentions(Value value, List<String> words) {
        return switch (value) {
            case Value.Fields(var entries) ->
                entries.entrySet().stream()
                        .anyMatch(one -> mentions(one.getKey(), words) || mentions(one.getValue(), words));
            case Value.Many(var items) -> items.stream().anyMatch(item -> mentions(item, words));
            case Value.Text(var text) -> mentions(text, words);
            case Value.Null n -> false;
            case Value.Unknown u -> false;
            case Value.Flag f -> false;
            case Value.Digits d -> false;
            case Value.Secret s -> mentions(s.inside(), words);
        };
    }

    /** JSON and YAML may spell any letter by its number, behind a backslash. */
    private static boolean mentions(String text, List<String> words) {
        if (text.length() > LONGEST_SEARCHED || text.indexOf('\\') >= 0) {
            return true;
        }
        // No stream: a list may have a hundred thousand texts.
        for (String word : words) {
            if (text.contains(word)) {
                return true;
            }
        }
        return false;
    }

    /** The first word of a kind that stands there more often than before. */
    public Optional<String> more(Predicate<String> kind) {
        return surplus(kind, after, before);
    }

    /** The first word of a kind that stands there less often than before. */
    Optional<String> fewer(Predicate<String> kind) {
        return surplus(kind, before, after);
    }

    private static Optional<String> surplus(Predicate<String> kind, List<Value> values, List<Value> others) {
        List<String> words = words(kind, values);
        if (words.isEmpty()) {
            return Optional.empty(); // as nearly always; the others may be many
        }
        Map<String, Integer> left = new HashMap<>();
        words(kind, others).forEach(word -> left.merge(word, 1, Integer::sum));
        for (String word : words) {
            if (left.merge(word, -1, Integer::sum) < 0) {
                return Optional.of(word);
            }
        }
        return Optional.empty();
    }

    private static List<String> words(Predicate<String> kind, List<Value> values) {
        return values.stream()
                .flatMap(value -> value.plain().stream())
                .filter(kind)
                .toList();
    }
}
