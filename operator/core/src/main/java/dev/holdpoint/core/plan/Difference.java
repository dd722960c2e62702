package dev.holdpoint.core.plan;

import dev.holdpoint.core.text.Excerpt;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One attribute that changes, as deep as the two values still have the same shape.
 *
 * @param path names and indices joined by dots
 * @param before old value
 * @param after new value
 */
public record Difference(String path, Value before, Value after) {
    /** What differs between two values, in the order of names; lists are compared place by place. */
    public static List<Difference> between(Value before, Value after) {
        return new Comparison(false).of(before, after);
    }

    /**
     * The same for a reader: a list that lost its first item reports that item, not every position after it. Objects in a list
     * are paired by {@link ListPairing}.
     */
    public static List<Difference> toRead(Value before, Value after) {
        return new Comparison(true).of(before, after);
    }

    private static final class Comparison {
        /** Characters of a path; real ones have a hundred. */
        private static final int LONGEST = 1_000;

        /** Of a longer one. Half a secret that a name holds is known by its beginning, where that is no longer. */
        private static final int SHOWN = 100;

        private final boolean matched;
        private final List<Difference> found = new ArrayList<>();

        Comparison(boolean matched) {
            this.matched = matched;
        }

        List<Difference> of(Value before, Value after) {
            compare("", before, after);
            return found;
        }

        private void compare(String path, Value before, Value after) {
            if (before.equals(after) || (before.isEmpty() && after.isEmpty())) {
                return;
            }
            if (before instanceof Value.Fields(var old) && after instanceof Value.Fields(var now)) {
                Set<String> names = new TreeSet<>(old.keySet());
                names.addAll(now.keySet());
                names.forEach(name -> compare(
                        join(path, name),
                        old.getOrDefault(name, Value.nothing()),
                        now.getOrDefault(name, Value.nothing())));
            } else if (before instanceof Value.Many(var old) && after instanceof Value.Many(var now)) {
                items(path, old, now);
            } else if (before instanceof Value.Null && after instanceof Value.Fields(var now)) {
                now.forEach((name, value) -> compare(join(path, name), Value.nothing(), value));
            } else {
                found.add(new Difference(path, before, after));
            }
        }

        private void items(String path, List<Value> old, List<Value> now) {
            if (matched && Stream.concat(old.stream(), now.stream()).allMatch(Value.Fields.class::isInstance)) {
                ListPairing.of(old, now)
                        .forEach(pair ->
                                compare(join(path, Integer.toString(pair.position())), pair.old(old), pair.now(now)));
                return;
            }
            List<Integer> gone = matched ? Unmatched.places(old, now) : List.of();
            List<Integer> come = matched ? Unmatched.places(now, old) : List.of();
            boolean aligned = matched && rest(old, gone).equals(rest(now, come));
            int places = Math.max(aligned ? gone.size() : old.size(), aligned ? come.size() : now.size());
            for (int i = 0; i < places; i++) {
                int was = aligned ? place(gone, i) : i;
                int is = aligned ? place(come, i) : i;
                compare(join(path, Integer.toString(is < 0 ? was : is)), item(old, was), item(now, is));
            }
        }

        private static int place(List<Integer> places, int i) {
            return i < places.size() ? places.get(i) : -1;
        }

        private static Value item(List<Value> items, int place) {
            return place >= 0 && place < items.size() ? items.get(place) : Value.nothing();
        }

        private static List<Value> rest(List<Value> items, List<Integer> places) {
            Set<Integer> left = new HashSet<>(places);
            return IntStream.range(0, items.size())
                    .filter(i -> !left.contains(i))
                    .mapToObj(items::get)
                    .toList();
        }

        /** A long name may stand above a million values, and nobody reads more than its beginning. */
        private static String join(String path, String name) {
            String whole = path.isEmpty() ? name : path + "." + name;
            return whole.length() <= LONGEST ? whole : Excerpt.marked(whole, SHOWN);
        }
    }
}
