package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.Quantity;
import dev.holdpoint.core.verdict.catalog.Traits;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * An index of a resource's automatic rules before the change, for looking up the new ones; a bucket may have thousands.
 * A new rule with the same scope that waits at least as long is not reported.
 */
final class PriorAutomation {
    /** Of a rule in a text, how much it leaves; its other numbers say when it is asked, and what it is about. */
    private static final String KEPT = "countNumber";

    /** How old something has to be, or how many newer ones there are, before a rule of a bucket takes it. */
    private static final Set<String> WAITS = Set.of(
            "age",
            "days_since_custom_time",
            "days_since_noncurrent_time",
            "num_newer_versions",
            "newer_noncurrent_versions");

    /** Whether a rule of Google's is for live objects, older versions or both. Its provider fills that in anew with each edit. */
    private static final String STATE = "with_state";

    /** Of two rules that are compared. */
    private static final int STEPS = 200;

    /**
     * One rule.
     *
     * @param words with which it acts
     * @param soonest of those that are numbers
     * @param about all that it says besides, but for how long it waits
     * @param waits in the order in which they stand in it
     * @param states of the objects that it is for
     */
    private record Rule(
            Set<String> words, Optional<BigDecimal> soonest, Value about, List<Value> waits, List<String> states) {
        boolean isForAllOf(Rule other) {
            return states.equals(other.states) || states.stream().allMatch(Set.of("ANY", Traits.ABSENT)::contains);
        }

        boolean acts(String word) {
            return words.contains(word)
                    || Quantity.of(word)
                            .filter(now -> soonest.filter(was -> was.compareTo(now) <= 0)
                                    .isPresent())
                            .isPresent();
        }

        boolean waitsAsLongAs(Rule other) {
            return IntStream.range(0, waits.size()).allMatch(i -> keepsMore(waits.get(i), other.waits.get(i)));
        }
    }

    private final Catalog catalog;
    private final ComparisonBudget effort;
    private final List<String> path;
    private final boolean whole;
    private final Map<Value, List<Rule>> rules = new HashMap<>();
    private final List<Value> texts = new ArrayList<>();

    /**
     * @param old blocks with the rules, or the thing itself
     * @param path of the attribute in them
     * @param whole whether they are the thing itself: what else changes in that is not what acts
     */
    PriorAutomation(Catalog catalog, ComparisonBudget effort, List<Value> old, List<String> path, boolean whole) {
        this.catalog = catalog;
        this.effort = effort;
        this.path = path;
        this.whole = whole;
        for (Value one : old) {
            Rule rule = rule(one);
            rules.computeIfAbsent(rule.about(), about -> new ArrayList<>()).add(rule);
            rule.words().forEach(word -> catalog.document(word).ifPresent(texts::add));
        }
    }

    /** Whether it acted with a word before. */
    Predicate<String> knows(Value block) {
        Rule now = rule(block);
        List<Rule> alike = rules.getOrDefault(now.about(), List.of());
        return word -> alike.stream()
                        .takeWhile(was ->
                                effort.allows((double) STEPS * (1 + now.waits().size())))
                        .anyMatch(was -> was.acts(word) && was.isForAllOf(now) && now.waitsAsLongAs(was))
                || keepsAsMuch(word);
    }

    private Rule rule(Value block) {
        Set<String> words = new HashSet<>(Exposed.words(block.at(String.join(".", path))));
        Optional<BigDecimal> soonest = words.stream()
                .flatMap(word -> Quantity.of(word).stream())
                .filter(number -> number.signum() > 0)
                .min(Comparator.naturalOrder());
        List<Value> waits = new ArrayList<>();
        Value about = whole ? Value.nothing() : about(Canonical.of(Canonical.without(block, path)), waits);
        return new Rule(words, soonest, about, waits, Exposed.words(block.at("condition." + STATE)));
    }

    private static Value about(Value value, List<Value> waits) {
        return switch (value) {
            case Value.Fields(var all) -> {
                Map<String, Value> rest = new TreeMap<>();
                all.forEach((name, one) -> {
                    boolean wait = WAITS.contains(name);
                    if (wait) {
                        waits.add(one);
                    }
                    if (!name.equals(STATE)) {
                        rest.put(name, wait ? Value.nothing() : about(one, waits));
                    }
                });
                yield new Value.Fields(rest);
            }
            case Value.Many(var all) ->
                new Value.Many(all.stream().map(one -> about(one, waits)).toList());
            case Value.Digits d -> d;
            case Value.Null n -> n;
            case Value.Unknown u -> u;
            case Value.Flag f -> f;
            case Value.Text t -> t;
            case Value.Secret s -> s;
        };
    }

    /** Rules that stand in one text, as ECR has them: none is new, and each keeps as many things or days as before, or more. */
    private boolean keepsAsMuch(String word) {
        Optional<Value> now = texts.isEmpty() ? Optional.empty() : catalog.document(word);
        return now.isPresent()
                && texts.stream().takeWhile(was -> effort.allows(STEPS)).anyMatch(was -> isWithin(now.get(), was));
    }

    private boolean isWithin(Value now, Value was) {
        return switch (now) {
            case Value.Fields(var all) ->
                effort.allows(STEPS)
                        && was instanceof Value.Fields(var old)
                        && all.keySet().equals(old.keySet())
                        && all.entrySet().stream()
                                .allMatch(one -> one.getKey().equals(KEPT)
                                        ? keepsMore(one.getValue(), old.get(KEPT))
                                        : isWithin(one.getValue(), old.get(one.getKey())));
            case Value.Many(var all) -> was instanceof Value.Many(var old) && areWithin(all, old);
            case Value.Digits d -> now.equals(was);
            case Value.Null n -> now.equals(was);
            case Value.Unknown u -> false;
            case Value.Flag f -> now.equals(was);
            case Value.Text t -> now.equals(was);
            case Value.Secret s -> now.equals(was);
        };
    }

    private boolean areWithin(List<Value> all, List<Value> old) {
        Set<Value> there = Frozen.set(old);
        return all.stream()
                .allMatch(one -> there.contains(one)
                        || (!effort.isSpent() && old.stream().anyMatch(other -> isWithin(one, other))));
    }

    private static boolean keepsMore(Value now, Value was) {
        return now.equals(was)
                || (now instanceof Value.Digits(var more)
                        && was instanceof Value.Digits(var less)
                        && Quantity.of(less)
                                .filter(number -> number.signum() > 0)
                                .filter(number -> Quantity.of(more)
                                        .filter(next -> number.compareTo(next) <= 0)
                                        .isPresent())
                                .isPresent());
    }
}
