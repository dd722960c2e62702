package dev.holdpoint.core.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares the current state with one that would replace it. Resources are matched by identity as well as by address: a
 * database that was replaced keeps its address, and the older state still points to its predecessor.
 */
public final class RestoreEffects {

    private static final String DEPOSED = " (deposed ";

    private RestoreEffects() {}

    /** What happens to the state's record of one resource. */
    public enum Kind {
        /** Only the current state has it. */
        FORGOTTEN,
        /** The restored state has another object at its address, or there is no ID to prove that it is the same one. */
        SWAPPED,
        /** The restored state has it at another address. */
        MOVED,
        /** Only the restored state has it. */
        REVIVED,
        /** Both have it, with different attributes. */
        REVERTED
    }

    /**
     * One difference, without values.
     *
     * @param address with a suffix for a deposed object
     * @param movedTo the address in the restored state, for {@link Kind#MOVED}
     * @param attributes names of those that differ, for {@link Kind#REVERTED}
     */
    public record Difference(Kind kind, String address, Optional<String> movedTo, List<String> attributes) {

        public Difference {
            attributes = List.copyOf(attributes);
        }

        Difference(Kind kind, String address) {
            this(kind, address, Optional.empty(), List.of());
        }

        /** Whether the state stops tracking the object that it has at this address now. */
        public boolean forgets() {
            return kind == Kind.FORGOTTEN || kind == Kind.SWAPPED;
        }

        /** The address without the suffix of a deposed object. */
        public String instance() {
            return address.endsWith(")") ? address.substring(0, suffix()) : address;
        }

        private int suffix() {
            int start = address.lastIndexOf(DEPOSED);
            return start < 0 ? address.length() : start;
        }
    }

    /** The differences by kind, then by address. Both maps are as in {@link RegisteredState#held}. */
    public static List<Difference> between(Map<String, StateResource> current, Map<String, StateResource> restored) {
        Map<String, StateResource> unmatched = new TreeMap<>(restored);
        Map<String, StateResource> gone = new TreeMap<>();
        List<Difference> found = new ArrayList<>();
        current.forEach((address, now) -> {
            StateResource then = restored.get(address);
            if (then == null || !isSame(now, then)) {
                gone.put(address, now);
                return;
            }
            unmatched.remove(address);
            List<String> attributes = differing(now, then);
            if (!attributes.isEmpty()) {
                found.add(new Difference(Kind.REVERTED, address, Optional.empty(), attributes));
            }
        });
        Set<String> moved = new HashSet<>();
        for (Difference move : moves(gone, unmatched)) {
            found.add(move);
            moved.add(move.address());
        }
        gone.keySet().stream()
                .filter(address -> !moved.contains(address))
                .forEach(address -> found.add(
                        new Difference(unmatched.remove(address) == null ? Kind.FORGOTTEN : Kind.SWAPPED, address)));
        unmatched.keySet().forEach(address -> found.add(new Difference(Kind.REVIVED, address)));
        found.sort(Comparator.comparing(Difference::kind).thenComparing(Difference::address));
        return List.copyOf(found);
    }

    /** Removes each destination from {@code unmatched}. */
    private static List<Difference> moves(Map<String, StateResource> gone, Map<String, StateResource> unmatched) {
        Map<ResourceIdentity, List<String>> places = new HashMap<>();
        unmatched.forEach((address, then) -> then.resource()
                .ifPresent(identity -> places.computeIfAbsent(identity, any -> new ArrayList<>())
                        .add(address)));
        List<Difference> moves = new ArrayList<>();
        gone.forEach((address, now) -> now.resource()
                .map(places::get)
                .filter(free -> !free.isEmpty())
                .map(List::removeFirst)
                .ifPresent(place -> {
                    unmatched.remove(place);
                    moves.add(new Difference(Kind.MOVED, address, Optional.of(place), List.of()));
                }));
        return moves;
    }

    /** The ID counts even if the ARNs match: a database that is created again under its old name gets its old ARN. */
    private static boolean isSame(StateResource now, StateResource then) {
        if (now.resource().isEmpty() || then.resource().isEmpty()) {
            return now.attributes().equals(then.attributes());
        }
        ResourceIdentity one = now.resource().get();
        ResourceIdentity other = then.resource().get();
        return one.is(other) && one.id().equals(other.id());
    }

    private static List<String> differing(StateResource now, StateResource then) {
        return Stream.concat(now.attributes().keySet().stream(), then.attributes().keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(
                        now.attributes().get(name), then.attributes().get(name)))
                .sorted()
                .toList();
    }
}
