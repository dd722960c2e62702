package dev.holdpoint.core.verdict.catalog;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.FindingPhrases;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Attributes that move to a value which the catalog warns of. */
public final class Exposed {
    /** Stands for a value that nobody can read yet. */
    public static final String UNKNOWN = "known only after apply";

    /** Stands for a block or map: what is in it may be secret, and its keys say little. */
    private static final String SEVERAL = "new values";

    private Exposed() {}

    /**
     * Attribute → the new value, where it is warned of and was not there before.
     *
     * @param warned attribute path → patterns; {@code *} stands for any characters
     * @param before without marks of what is sensitive
     * @param after likewise; what is not known yet counts as warned of
     */
    public static Map<String, String> of(Map<String, Set<String>> warned, Value before, Value after) {
        Map<String, String> found = new TreeMap<>();
        warned.forEach((path, patterns) ->
                all(patterns, path, before, after).findFirst().ifPresent(word -> found.put(path, word)));
        return found;
    }

    /** All such values of one attribute. */
    public static Stream<String> all(Set<String> patterns, String path, Value before, Value after) {
        Set<String> old = before.isEmpty() ? Set.of() : Frozen.set(words(before.at(path)));
        return words(after.at(path)).stream()
                .filter(word -> !old.contains(word))
                .filter(word -> warns(patterns, word));
    }

    /** For people. */
    public static String becomes(String value) {
        return value.equals(Traits.ABSENT)
                ? "is not set"
                : value.equals(UNKNOWN)
                        ? "becomes " + value
                        : value.equals(SEVERAL)
                                ? "gets " + value
                                : value.equals(Traits.BARE) ? "is set" : "becomes " + FindingPhrases.quoted(value);
    }

    /** Whether the catalog warns of a value, in any case; it does of whatever is not known yet. */
    public static boolean warns(Set<String> patterns, String word) {
        if (word.equals(UNKNOWN)) return true;
        if (word.equals(Traits.ABSENT) || word.equals(Traits.BARE)) return patterns.contains(word);
        String lower = word.toLowerCase(Locale.ROOT);
        Phrase phrase = null;
        for (String written : patterns) {
            String pattern = written.toLowerCase(Locale.ROOT);
            boolean words = pattern.indexOf(' ') >= 0;
            phrase = words && phrase == null ? Phrase.of(word) : phrase;
            if (words ? phrase.matches(pattern) : Glob.matches(pattern, lower)) {
                return true;
            }
        }
        return false;
    }

    /** Each value as the catalog writes it, the items of a list one by one. */
    public static List<String> words(Collection<Value> values) {
        return values.stream()
                .flatMap(value -> value instanceof Value.Many(var items) && !items.isEmpty()
                        ? items.stream()
                        : List.of(value).stream())
                .map(value -> switch (value) {
                    case Value.Unknown u -> UNKNOWN;
                    case Value.Null n -> Traits.ABSENT;
                    case Value.Flag f -> f.plain().orElseThrow();
                    case Value.Digits d -> d.text();
                    case Value.Text t -> t.text().isEmpty() ? Traits.ABSENT : t.text();
                    case Value.Many m -> Traits.ABSENT;
                    case Value.Fields f -> f.isEmpty() ? Traits.BARE : SEVERAL;
                    case Value.Secret s -> UNKNOWN;
                })
                .toList();
    }
}
