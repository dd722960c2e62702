package dev.holdpoint.reconcile.commits;

import dev.holdpoint.ports.git.CommitDraft.FileWrite;
import dev.holdpoint.ports.git.Repository;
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
import java.util.function.Predicate;

/**
 * The result of bringing a commit's edits onto a base commit. It depends on the commits alone, so every role gets the same. Nothing
 * is written.
 *
 * @param edits the paths that differ from the base afterwards, with their modes; 0 for a removed file
 * @param merged the content of those files that both sides edited
 * @param conflicts the paths that cannot be merged; they are among the edits too
 */
public record ThreeWayMerge(
        Repository repository,
        MergeRule rule,
        String source,
        SortedMap<String, Integer> edits,
        Map<String, byte[]> merged,
        SortedSet<String> conflicts) {

    private static final int MAX_MERGE_BASES = 4;

    /** The merge that Git and the forge would make. */
    public static Optional<ThreeWayMerge> of(Repository repository, String base, String source) {
        return of(repository, MergeRule.GIT, base, source);
    }

    /**
     * Empty if the histories are unrelated, or the edits too many to list. Git would first merge several merge bases with each other,
     * so the result is also empty unless they all give the same files.
     */
    public static Optional<ThreeWayMerge> of(Repository repository, MergeRule rule, String base, String source) {
        List<String> forks = repository.mergeBases(source, base);
        if (forks.isEmpty() || forks.size() > MAX_MERGE_BASES) {
            return Optional.empty();
        }
        return from(repository, rule, forks.getFirst(), base, source)
                .filter(first -> forks.stream()
                        .skip(1)
                        .allMatch(fork -> from(repository, rule, fork, base, source)
                                .filter(first::isSameAs)
                                .isPresent()));
    }

    /** The edits between {@code fork} and {@code source} on the base; empty if they are too many to list. */
    static Optional<ThreeWayMerge> from(
            Repository repository, MergeRule rule, String fork, String base, String source) {
        return Optional.of(repository.touched(fork, source))
                .filter(touched -> touched.size() <= Repository.MAX_TOUCHED)
                .map(touched -> of(repository, rule, fork, base, source, touched, path -> true));
    }

    /**
     * @param touched the source's edits since {@code fork}
     * @param wanted which of them to bring over; a renamed file counts under both of its paths
     */
    static ThreeWayMerge of(
            Repository repository,
            MergeRule rule,
            String fork,
            String base,
            String source,
            SortedMap<String, Integer> touched,
            Predicate<String> wanted) {
        SortedMap<String, Integer> theirs = repository.touched(fork, base);
        SortedMap<String, Integer> apart = repository.touched(base, source);
        boolean unseen = Math.max(theirs.size(), apart.size()) > Repository.MAX_TOUCHED;
        FileMerges files = new FileMerges(repository, rule, fork, base, theirs, source, touched);
        ThreeWayMerge result =
                new ThreeWayMerge(repository, rule, source, new TreeMap<>(), new HashMap<>(), new TreeSet<>());
        touched.forEach((path, mode) -> {
            if (!unseen && !apart.containsKey(path)) {
                return;
            }
            boolean both = unseen || meets(theirs, path);
            Optional<FileMerges.Merged> file = both && !unseen ? files.of(path) : Optional.empty();
            if (wanted.test(path) && (file.isEmpty() || mode == 0)) {
                result.edits.putIfAbsent(path, mode);
                if (both && file.isEmpty()) {
                    result.conflicts.add(path);
                }
            }
            file.filter(it -> wanted.test(it.path()) || (mode != 0 && wanted.test(path)))
                    .filter(it -> !files.isOnBase(it))
                    .ifPresent(it -> {
                        result.edits.put(it.path(), it.mode());
                        result.merged.put(it.path(), it.content());
                    });
        });
        return result;
    }

    /** Whether the base changed the path itself, made a file of a folder above it, or wrote into a folder of this name. */
    static boolean meets(SortedMap<String, Integer> theirs, String path) {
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
        return from(repository, MergeRule.PROPOSAL, from, commit, to)
                .filter(merge -> merge.edits.isEmpty())
                .isPresent();
    }

    /** Whether two commits merge into this base without a conflict, and give the same files. */
    public static boolean giveTheSame(Repository repository, MergeRule rule, String base, String one, String other) {
        return of(repository, rule, base, one)
                .flatMap(first -> of(repository, rule, base, other).filter(first::isSameAs))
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
