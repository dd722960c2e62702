package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.ports.CommitDraft.FileWrite;
import dev.holdpoint.ports.Repository;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The result of bringing a commit's edits onto a base commit. It depends on the commits alone, so every role gets the same. Renames
 * are not followed, and nothing is written.
 *
 * @param edits the paths that differ from the base afterwards, with their modes; 0 for a removed file
 * @param merged the content of those files that both sides edited
 * @param conflicts the paths that cannot be merged; they are among the edits too
 */
public record ThreeWayMerge(
        Repository repository,
        String source,
        SortedMap<String, Integer> edits,
        Map<String, byte[]> merged,
        SortedSet<String> conflicts) {
    /** Files that both sides edited count as conflicts beyond this many bytes, which bounds time and memory. */
    private static final int MAX_MERGED = 16 << 20;

    private static final int MAX_MERGE_BASES = 4;

    /**
     * Empty if the histories are unrelated, or the edits too many to list. Git would first merge several merge bases with each other,
     * so the result is also empty unless they all give the same files.
     */
    public static Optional<ThreeWayMerge> of(Repository repository, String base, String source) {
        List<String> forks = repository.mergeBases(source, base);
        if (forks.isEmpty() || forks.size() > MAX_MERGE_BASES) {
            return Optional.empty();
        }
        return from(repository, forks.getFirst(), base, source)
                .filter(first -> forks.stream()
                        .skip(1)
                        .allMatch(fork -> from(repository, fork, base, source)
                                .filter(first::isSameAs)
                                .isPresent()));
    }

    /** The edits between {@code fork} and {@code source} on the base; empty if they are too many to list. */
    static Optional<ThreeWayMerge> from(Repository repository, String fork, String base, String source) {
        return Optional.of(repository.touched(fork, source))
                .filter(touched -> touched.size() <= Repository.MAX_TOUCHED)
                .map(touched -> of(repository, fork, base, source, touched));
    }

    /** @param touched those of the source's edits since {@code fork} that are wanted */
    static ThreeWayMerge of(
            Repository repository, String fork, String base, String source, SortedMap<String, Integer> touched) {
        SortedMap<String, Integer> theirs = repository.touched(fork, base);
        SortedMap<String, Integer> apart = repository.touched(base, source);
        boolean unseen = Math.max(theirs.size(), apart.size()) > Repository.MAX_TOUCHED;
        ThreeWayMerge result =
                new ThreeWayMerge(repository, source, new TreeMap<>(touched), new HashMap<>(), new TreeSet<>());
        long bytes = 0;
        for (Map.Entry<String, Integer> file : touched.entrySet()) {
            String path = file.getKey();
            if (!unseen && !apart.containsKey(path)) {
                result.edits.remove(path);
            } else if (unseen || meets(theirs, path)) {
                boolean mergeable =
                        !unseen && bytes < MAX_MERGED && file.getValue().equals(theirs.get(path));
                Optional<byte[]> content =
                        mergeable ? repository.mergeFile(path, fork, base, source) : Optional.empty();
                bytes += content.map(it -> it.length).orElse(mergeable ? Tree.MAX_FILE : 0);
                if (content.isEmpty()) {
                    result.conflicts.add(path);
                } else if (Arrays.equals(
                        content.get(), repository.file(base, path).orElseThrow())) {
                    result.edits.remove(path);
                } else {
                    result.merged.put(path, content.get());
                }
            }
        }
        return result;
    }

    /** Whether the base changed the path itself, made a file of a folder above it, or wrote into a folder of this name. */
    private static boolean meets(SortedMap<String, Integer> theirs, String path) {
        if (theirs.containsKey(path)) {
            return true;
        }
        for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
            if (theirs.getOrDefault(path.substring(0, slash), 0) != 0) {
                return true;
            }
        }
        return theirs.tailMap(path + "/").entrySet().stream()
                .takeWhile(entry -> entry.getKey().startsWith(path + "/"))
                .anyMatch(entry -> entry.getValue() != 0);
    }

    /** The edits as writes to the base's tree. */
    public SortedMap<String, FileWrite> writes() {
        SortedMap<String, FileWrite> writes = new TreeMap<>();
        edits.forEach((path, mode) -> writes.put(
                path,
                mode == 0
                        ? new FileWrite.Remove()
                        : merged.containsKey(path)
                                ? new FileWrite.Put(merged.get(path), mode)
                                : new FileWrite.CopyFrom(source)));
        return writes;
    }

    /** The content of an edited file afterwards; empty unless it is a regular file within the size limit. */
    Optional<byte[]> content(String path) {
        return Optional.ofNullable(merged.get(path)).or(() -> repository.file(source, path));
    }

    /** Whether a commit has all the edits between two others. */
    public static boolean isContained(Repository repository, String from, String to, String commit) {
        return from(repository, from, commit, to)
                .filter(merge -> merge.edits.isEmpty())
                .isPresent();
    }

    /** Whether two commits merge into this base without a conflict, and give the same files. */
    public static boolean giveTheSame(Repository repository, String base, String one, String other) {
        return of(repository, base, one)
                .flatMap(first -> of(repository, base, other).filter(first::isSameAs))
                .isPresent();
    }

    private boolean isSameAs(ThreeWayMerge other) {
        return edits.equals(other.edits) && agreesWith(other, edits.keySet());
    }

    /** Whether this merge and another one into the same base edit each of these paths, cleanly and with the same result. */
    public boolean agreesWith(ThreeWayMerge other, Set<String> paths) {
        Set<String> apart = repository.touched(source, other.source).keySet();
        return apart.size() <= Repository.MAX_TOUCHED
                && paths.stream()
                        .allMatch(path -> edits.containsKey(path)
                                && edits.get(path).equals(other.edits.get(path))
                                && !conflicts.contains(path)
                                && !other.conflicts.contains(path)
                                && ((merged.containsKey(path) || other.merged.containsKey(path))
                                        ? Arrays.equals(
                                                content(path).orElse(null),
                                                other.content(path).orElse(null))
                                        : !apart.contains(path)));
    }
}
