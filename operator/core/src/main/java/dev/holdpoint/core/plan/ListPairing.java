package dev.holdpoint.core.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides which element of an old list became which element of the new one. Plan JSON writes sets as lists, so a position says
 * nothing: elements pair when they are equal, then by name, then by similarity. An element that only changed its position is
 * reported as removed and added, because some lists, such as firewall rules, are read from top to bottom.
 */
public final class ListPairing {
    /** Attributes that identify an element among its siblings, strongest first. */
    public static final List<String> IDENTITY = List.of("name", "Name", "key", "Key", "sid", "Sid", "id");

    /** The position of an element that one of the lists does not have. */
    public static final int NONE = -1;

    /** Similarity compares every leftover element with every other, so it is skipped above this many comparisons. */
    private static final int MOST_COMPARISONS = 10_000;

    private final List<Value> old;
    private final List<Value> now;
    private final int[] oldOf;
    private final boolean[] taken;

    /** Elements that both lists have, in another order. */
    private final boolean[] movedOld;

    private final boolean[] movedNew;

    /** Positions in the old and the new list; one of them may be {@link #NONE}. */
    public record Pair(int before, int after) {
        /** The element's old value, or null. */
        public Value old(List<Value> items) {
            return before == NONE ? Value.nothing() : items.get(before);
        }

        /** The element's new value, or null. */
        public Value now(List<Value> items) {
            return after == NONE ? Value.nothing() : items.get(after);
        }

        /** The new position, or the old one for a removed element. */
        public int position() {
            return after == NONE ? before : after;
        }
    }

    private ListPairing(List<Value> old, List<Value> now) {
        this.old = old.stream().map(Value::bare).toList();
        this.now = now.stream().map(Value::bare).toList();
        oldOf = new int[now.size()];
        Arrays.fill(oldOf, NONE);
        taken = new boolean[old.size()];
        movedOld = new boolean[old.size()];
        movedNew = new boolean[now.size()];
    }

    /** Every element of both lists once, in the new list's order, with removed elements near their old position. */
    public static List<Pair> of(List<Value> old, List<Value> now) {
        if (old.size() == 1 && now.size() == 1) {
            return List.of(new Pair(0, 0)); // providers write a single nested block as a list of one
        }
        ListPairing pairing = new ListPairing(old, now);
        pairing.pairEqual();
        IDENTITY.forEach(pairing::pairBy);
        pairing.pairSimilar();
        return pairing.inOrder();
    }

    private void pairEqual() {
        Map<Value, Deque<Integer>> positions = new HashMap<>();
        for (int i = 0; i < old.size(); i++) {
            positions.computeIfAbsent(old.get(i), any -> new ArrayDeque<>(1)).add(i);
        }
        int[] equal = new int[now.size()];
        for (int i = 0; i < now.size(); i++) {
            Deque<Integer> same = positions.get(now.get(i));
            equal[i] = same == null || same.isEmpty() ? NONE : same.remove();
        }
        longestRisingRun(equal).forEach(i -> pair(equal[i], i));
        for (int i = 0; i < now.size(); i++) {
            if (equal[i] != NONE && oldOf[i] == NONE) {
                movedOld[equal[i]] = true;
                movedNew[i] = true;
            }
        }
    }

    /** Indices of a longest increasing subsequence, by patience sorting. */
    private static List<Integer> longestRisingRun(int[] values) {
        int[] tailValues = new int[values.length];
        int[] tails = new int[values.length];
        int[] previous = new int[values.length];
        int length = 0;
        for (int i = 0; i < values.length; i++) {
            if (values[i] != NONE) {
                int pile = -Arrays.binarySearch(tailValues, 0, length, values[i]) - 1;
                tailValues[pile] = values[i];
                tails[pile] = i;
                previous[i] = pile == 0 ? NONE : tails[pile - 1];
                length = Math.max(length, pile + 1);
            }
        }
        List<Integer> run = new ArrayList<>();
        for (int i = length == 0 ? NONE : tails[length - 1]; i != NONE; i = previous[i]) {
            run.add(i);
        }
        return run;
    }

    private void pairBy(String attribute) {
        Map<String, Integer> before = unique(old, leftOld(), attribute);
        unique(now, leftNew(), attribute).forEach((name, after) -> {
            if (before.containsKey(name)) {
                pair(before.get(name), after);
            }
        });
    }

    /** Value of the attribute → position, for the values that only one element has. */
    private static Map<String, Integer> unique(List<Value> items, List<Integer> positions, String attribute) {
        Map<String, Integer> found = new HashMap<>();
        positions.forEach(i -> text(items.get(i), attribute).ifPresent(name -> found.merge(name, i, (a, b) -> NONE)));
        found.values().removeIf(position -> position == NONE);
        return found;
    }

    private static Optional<String> text(Value item, String attribute) {
        return item instanceof Value.Fields(var fields)
                ? fields.getOrDefault(attribute, Value.nothing()).plain().filter(text -> !text.isEmpty())
                : Optional.empty();
    }

    private void pairSimilar() {
        List<Integer> before = leftOld();
        List<Integer> after = leftNew();
        if ((long) before.size() * after.size() > MOST_COMPARISONS) {
            return;
        }
        record Candidate(int before, int after, double similarity) {}
        before.stream()
                .flatMap(i -> after.stream().map(j -> new Candidate(i, j, similarity(old.get(i), now.get(j)))))
                .filter(candidate -> candidate.similarity() >= 0.5)
                .sorted(Comparator.comparingDouble(Candidate::similarity).reversed())
                .forEachOrdered(candidate -> {
                    if (!taken[candidate.before()] && oldOf[candidate.after()] == NONE) {
                        pair(candidate.before(), candidate.after());
                    }
                });
    }

    /** The share of set attributes that two objects agree on; 0 if they have different names. */
    private static double similarity(Value a, Value b) {
        if (!(a instanceof Value.Fields(var left)) || !(b instanceof Value.Fields(var right)) || isNamedApart(a, b)) {
            return 0;
        }
        int same = 0;
        int set = 0;
        for (Map.Entry<String, Value> entry : left.entrySet()) {
            Value other = right.getOrDefault(entry.getKey(), Value.nothing());
            if (!entry.getValue().isEmpty() && !(other instanceof Value.Unknown)) {
                set++;
                same += entry.getValue().hashCode() == other.hashCode() ? 1 : 0;
            }
        }
        for (Map.Entry<String, Value> entry : right.entrySet()) {
            if (!entry.getValue().isEmpty()
                    && left.getOrDefault(entry.getKey(), Value.nothing()).isEmpty()) {
                set++;
            }
        }
        return set == 0 ? 0 : same / (double) set;
    }

    private static boolean isNamedApart(Value a, Value b) {
        return IDENTITY.stream()
                .filter(name -> text(a, name).isPresent() && text(b, name).isPresent())
                .findFirst()
                .filter(name -> !text(a, name).equals(text(b, name)))
                .isPresent();
    }

    private List<Integer> leftOld() {
        return IntStream.range(0, old.size())
                .filter(i -> !taken[i] && !movedOld[i])
                .boxed()
                .toList();
    }

    private List<Integer> leftNew() {
        return IntStream.range(0, now.size())
                .filter(i -> oldOf[i] == NONE && !movedNew[i])
                .boxed()
                .toList();
    }

    private void pair(int before, int after) {
        oldOf[after] = before;
        taken[before] = true;
    }

    private List<Pair> inOrder() {
        List<Pair> pairs = new ArrayList<>();
        int next = 0;
        for (int after = 0; after <= now.size(); after++) {
            int until = after == now.size() ? old.size() : oldOf[after] + 1;
            for (; next < old.size() && (next < until || !taken[next]); next++) {
                if (!taken[next]) {
                    pairs.add(new Pair(next, NONE));
                }
            }
            if (after < now.size()) {
                pairs.add(new Pair(oldOf[after], after));
            }
        }
        return pairs;
    }
}
