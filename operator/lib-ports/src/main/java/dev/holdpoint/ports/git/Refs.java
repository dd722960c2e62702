package dev.holdpoint.ports.git;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The refs of a remote at one moment.
 *
 * @param byName full name to object id, an annotated tag by the id of the tag object
 * @param unread refs that exceed a size limit, each with the reason. Such a tag is missing from {@code byName}; such a
 *     branch is listed there, but its objects cannot be read.
 */
public record Refs(SortedMap<String, String> byName, SortedMap<String, String> unread) {
    public Refs {
        byName = Collections.unmodifiableSortedMap(new TreeMap<>(byName));
        unread = Collections.unmodifiableSortedMap(new TreeMap<>(unread));
    }

    /** All of them were read. */
    public Refs(SortedMap<String, String> byName) {
        this(byName, Collections.emptySortedMap());
    }

    /** The same after these moves. */
    public Refs after(List<RefMove> moves) {
        SortedMap<String, String> moved = new TreeMap<>(byName);
        for (RefMove move : moves) {
            move.to().ifPresentOrElse(to -> moved.put(move.ref(), to), () -> moved.remove(move.ref()));
        }
        return new Refs(moved, unread);
    }

    /** What a full ref name points at. */
    public Optional<String> at(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The names below a prefix, sorted. */
    public List<String> below(String prefix) {
        return byName.tailMap(prefix).entrySet().stream()
                .takeWhile(e -> e.getKey().startsWith(prefix))
                .map(Map.Entry::getKey)
                .toList();
    }
}
