package dev.holdpoint.reconcile.watch;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes of one forge whose pull requests were read with nothing left to do, and not updated since. Not thread-safe. */
final class SettledPulls {
    /** An object's annotations may have 256 KB together. */
    private static final int MAX_SAVED = 2000;

    /** By UID, the digest of the change's state and then the numbers of its pull requests, separated by spaces. */
    private final Map<String, String> entries = new HashMap<>();

    void put(String uid, String state, Set<Long> numbers) {
        entries.put(
                uid,
                ForgeCheckpoints.digest(state)
                        + new TreeSet<>(numbers)
                                .stream().map(number -> " " + number).collect(Collectors.joining()));
    }

    /** The numbers of the change's pull requests, if it was settled in this state. */
    Optional<Set<Long>> find(String uid, String state) {
        return Optional.ofNullable(entries.get(uid))
                .filter(it -> it.startsWith(ForgeCheckpoints.digest(state)))
                .map(SettledPulls::numbers);
    }

    boolean has(String uid) {
        return entries.containsKey(uid);
    }

    void remove(String uid) {
        entries.remove(uid);
    }

    void updated(Set<Long> changed) {
        if (!changed.isEmpty()) {
            entries.values().removeIf(it -> numbers(it).stream().anyMatch(changed::contains));
        }
    }

    void retain(Set<String> uids) {
        entries.keySet().retainAll(uids);
    }

    void restore(Map<String, String> saved) {
        entries.putAll(saved);
    }

    Map<String, String> saved() {
        return entries.entrySet().stream()
                .limit(MAX_SAVED)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static Set<Long> numbers(String entry) {
        return Stream.of(entry.split(" ", -1)).skip(1).map(Long::valueOf).collect(Collectors.toSet());
    }
}
