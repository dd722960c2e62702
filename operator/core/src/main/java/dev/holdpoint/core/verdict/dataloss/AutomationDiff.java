package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds new or changed automatic actions, such as lifecycle rules. Blocks are compared whole: a rule that deletes after
 * a day is a new rule once it covers everything instead of one folder. A longer wait is not reported.
 *
 * <p>For resources that exist only to act, such as schedules and templates, only the attributes that the catalog lists
 * are compared: a new image for a nightly job is not a new schedule.
 */
public final class AutomationDiff {
    private static final Set<String> OFF = Set.of("disabled", "inactive", "suspended");

    /** Attribute → the words with which a thing, or a rule in it, rests; providers write them in any case. */
    private static final Map<String, Set<String>> RESTING = Map.of(
            "status", OFF,
            "state", OFF,
            "enabled", Set.of("false"),
            "is_enabled", Set.of("false"),
            "paused", Set.of("true"),
            "active", Set.of("false"),
            "suspend", Set.of("true"));

    private AutomationDiff() {}

    /**
     * Attribute → the value with which it acts.
     *
     * @param catalog to read what stands in a text
     * @param effort what is not compared any more counts as new
     * @param before without marks of what is sensitive
     * @param after likewise
     */
    public static Map<String, String> of(
            Catalog catalog, ComparisonBudget effort, TypeFacts facts, Value before, Value after) {
        boolean exactly = facts.holds() == Holds.ACTOR || facts.traits().beyond();
        Map<String, String> found = new TreeMap<>();
        facts.traits().acts().forEach((path, patterns) -> {
            int dot = path.indexOf('.');
            String block = dot < 0 ? "" : path.substring(0, dot);
            List<String> rest = List.of(path.substring(dot + 1).split("\\.", -1));
            List<Value> old =
                    blocks(before, block).stream().filter(one -> !rests(one)).toList();
            Set<Value> there = new HashSet<>(old);
            List<Value> come = blocks(after, block).stream()
                    .filter(one -> !rests(one) && !there.contains(one))
                    .toList();
            Function<Value, Predicate<String>> known = exactly || isKey(rest.getLast()) || isObject(after, block)
                    ? same(old, rest)
                    : new PriorAutomation(catalog, effort, come.isEmpty() ? List.of() : old, rest, block.isEmpty())
                            ::knows;
            for (Value now : come) {
                if (now instanceof Value.Unknown && !block.isEmpty()) {
                    found.put(block, Exposed.UNKNOWN);
                    return;
                }
                Exposed.words(now.at(String.join(".", rest))).stream()
                        .filter(word -> Exposed.warns(patterns, word))
                        .filter(known.apply(now).negate())
                        .findFirst()
                        .ifPresent(word -> found.putIfAbsent(path, word));
            }
        });
        return found;
    }

    /** Whoever holds the key decides who reads; what else the block says changes nothing about that. */
    private static boolean isKey(String attribute) {
        return attribute.startsWith("kms_");
    }

    /** Whether a whole thing rests or acts by it. */
    public static boolean isSwitch(String attribute) {
        return RESTING.containsKey(attribute);
    }

    /** One object, as a manifest, is no rule among others: whatever else changes in it is not what acts. */
    private static boolean isObject(Value resource, String block) {
        return !block.isEmpty() && resource.at(block).getFirst() instanceof Value.Fields;
    }

    private static List<Value> blocks(Value resource, String block) {
        if (resource.isEmpty()) {
            return List.of();
        }
        return block.isEmpty()
                ? List.of(resource)
                : resource.at(block).stream()
                        .flatMap(value ->
                                value instanceof Value.Many(var items) ? items.stream() : List.of(value).stream())
                        .toList();
    }

    /** Whether just this value stood there, whatever else changes. */
    private static Function<Value, Predicate<String>> same(List<Value> old, List<String> path) {
        Set<Value> values = old.stream().map(one -> value(one, path)).collect(Collectors.toSet());
        return now -> {
            boolean stays = values.contains(value(now, path));
            return word -> stays;
        };
    }

    private static Value value(Value block, List<String> path) {
        return Canonical.of(new Value.Many(block.at(String.join(".", path))));
    }

    private static boolean rests(Value block) {
        return !resting(block).isEmpty();
    }

    /** Attributes by which a thing, or a rule in it, does nothing, with their values. */
    public static SortedMap<String, String> resting(Value block) {
        SortedMap<String, String> found = new TreeMap<>();
        RESTING.forEach((attribute, words) -> block.at(attribute)
                .getFirst()
                .plain()
                .filter(word -> words.contains(word.toLowerCase(Locale.ROOT)))
                .ifPresent(word -> found.put(attribute, word)));
        return found;
    }
}
