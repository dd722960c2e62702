package dev.holdpoint.core.verdict.network;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Traits;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** One block of an ingress rule, with the resource that contains it. */
record IngressBlock(Value inside, Value resource) {
    /** No prefix and no port, so it counts as all of them. */
    static final String UNKNOWN = "known only after apply";

    /** In names of attributes: beside the blocks, in the thing itself. */
    static final String OUTSIDE = "^";

    List<String> words(String name) {
        int dash = name.indexOf('-');
        if (dash >= 0) {
            return List.of(words(name.substring(0, dash)).getFirst() + "-"
                    + words(name.substring(dash + 1)).getFirst());
        }
        List<String> words = new ArrayList<>();
        (name.startsWith(OUTSIDE) ? resource.at(name.substring(1)) : inside.at(name))
                .forEach(value -> collect(value, words));
        return words.isEmpty() ? List.of(Traits.ABSENT) : words;
    }

    /** What is set of some attributes. */
    List<String> set(List<String> names) {
        return names.stream()
                .flatMap(name -> words(name).stream())
                .filter(word -> !word.contains(Traits.ABSENT))
                .toList();
    }

    /** Whether an attribute is set, or a block is there. */
    boolean has(String name) {
        return !set(List.of(name)).isEmpty()
                || inside.at(name).stream()
                        .anyMatch(value -> value instanceof Value.Many(var items)
                                && items.stream().anyMatch(item -> item instanceof Value.Fields && !item.isEmpty()));
    }

    boolean meets(String name, Set<String> wanted) {
        return words(name).stream()
                .anyMatch(word -> word.equals(UNKNOWN)
                        || wanted.contains(word)
                        || (wanted.contains("*") && !word.equals(Traits.ABSENT)));
    }

    private static void collect(Value value, List<String> words) {
        switch (value) {
            case Value.Many(var items) -> items.forEach(item -> collect(item, words));
            case Value.Text(var text) -> words.add(text);
            case Value.Digits(var text) -> words.add(text);
            case Value.Flag(var set) -> words.add(Boolean.toString(set));
            case Value.Null n -> words.add(Traits.ABSENT);
            case Value.Fields f -> words.add(Traits.ABSENT);
            case Value.Unknown u -> words.add(UNKNOWN);
            case Value.Secret s -> words.add(Traits.ABSENT);
        }
    }
}
