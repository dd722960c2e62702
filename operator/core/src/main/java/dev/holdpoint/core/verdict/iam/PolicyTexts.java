package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.attributes.AttributePath;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds a resource's policy documents: those that the catalog names, and any other text that parses as one, because AWS
 * has more types with policies than any catalog lists.
 */
public final class PolicyTexts {
    /** Where one stands in a type that the catalog knows; elsewhere in such a type it is only kept, as in a file. */
    private static final Pattern PLACE = Pattern.compile("polic|document");

    /** What AWS may take for a policy though no reader of ours does, as one that has a name twice. */
    private static final Pattern LIKE_ONE = Pattern.compile("(?is)\\s*\\{(?=.*\"statement\")(?=.*\"effect\").*");

    /** The same with letters that are written as numbers, which nobody does for people. */
    private static final Pattern VEILED = Pattern.compile("(?is)\\s*\\{.*\\\\u00[4-7][0-9a-f].*");

    /** Attributes of AWS's types in which nothing but a policy stands. */
    private static final Pattern NOTHING_ELSE = Pattern.compile(
            "((access|resource|repository|key|session|assume_role|delivery_destination)_)?policy(_document)?");

    private static final Pattern AWS = Pattern.compile("aws(cc)?_.*");

    private final Catalog catalog;
    private final ClassifiedChange one;
    private final Map<String, List<Value>> all = new TreeMap<>();

    private PolicyTexts(Catalog catalog, ClassifiedChange one) {
        this.catalog = catalog;
        this.one = one;
    }

    /** What stands at one place, before and after; it is not the same. */
    public record Change(List<Value> before, List<Value> after) {}

    /**
     * At all places where something changes.
     *
     * @param before without marks of what is sensitive
     * @param after likewise
     */
    public static List<Change> changes(Catalog catalog, ClassifiedChange one, Value before, Value after) {
        Map<String, List<Value>> old = others(catalog, one, before, after);
        Map<String, List<Value>> now = others(catalog, one, after, before);
        one.facts().traits().policies().forEach(path -> {
            old.put(path, before.at(path));
            now.put(path, after.at(path));
        });
        Set<String> places = new TreeSet<>(old.keySet());
        places.addAll(now.keySet());
        return places.stream()
                .map(path -> new Change(old.getOrDefault(path, List.of()), now.getOrDefault(path, List.of())))
                .filter(change -> !change.before().equals(change.after()))
                .toList();
    }

    /** Those that no catalog names, in attributes that the other side of the change has not, or otherwise. */
    private static Map<String, List<Value>> others(Catalog catalog, ClassifiedChange one, Value resource, Value other) {
        PolicyTexts texts = new PolicyTexts(catalog, one);
        if (resource instanceof Value.Fields(var entries)) {
            Map<String, Value> there = other instanceof Value.Fields(var fields) ? fields : Map.of();
            entries.forEach((name, value) -> {
                if (!Objects.equals(value, there.get(name))) {
                    texts.enter(name, value);
                }
            });
        }
        return texts.all;
    }

    private void enter(String path, Value value) {
        switch (value) {
            case Value.Fields(var entries) ->
                entries.forEach((name, item) -> enter(AttributePath.below(path, name), item));
            case Value.Many(var items) -> items.forEach(item -> enter(path, item));
            case Value.Text(var text) -> {
                if (isRead(path) && isPolicy(text)) {
                    add(path, value);
                }
            }
            case Value.Unknown u -> {
                if (isRead(path) && isOnlyPolicy(path)) {
                    add(path, u);
                }
            }
            case Value.Null n -> {}
            case Value.Flag f -> {}
            case Value.Digits d -> {}
            case Value.Secret s -> {}
        }
    }

    private void add(String path, Value text) {
        all.computeIfAbsent(path, any -> new ArrayList<>()).add(text);
    }

    private boolean isOnlyPolicy(String path) {
        return AWS.matcher(one.action().type()).matches()
                && NOTHING_ELSE
                        .matcher(path.substring(path.lastIndexOf('.') + 1))
                        .matches();
    }

    private boolean isPolicy(String text) {
        return catalog.document(text).flatMap(PolicyDocument::of).isPresent()
                || LIKE_ONE.matcher(text).matches()
                || (VEILED.matcher(text).matches() && catalog.document(text).isEmpty());
    }

    /** What the catalog says of an attribute is judged by that. */
    private boolean isRead(String path) {
        TypeFacts facts = one.facts().forGenericChecks();
        boolean kept = facts.known()
                && (!PLACE.matcher(path).find() || (facts.newVersion() && facts.holds() == Holds.NOTHING));
        return !kept
                && !facts.traits().policies().contains(path)
                && !facts.traits().acts().containsKey(path)
                && !facts.protections().containsKey(path);
    }
}
