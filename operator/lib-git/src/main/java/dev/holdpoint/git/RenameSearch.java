package dev.holdpoint.git;

import dev.holdpoint.core.change.RepoPath;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.eclipse.jgit.diff.DiffEntry;
import org.eclipse.jgit.diff.SimilarityIndex;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.PathFilterGroup;

/**
 * Pairs removed files with added files of the same or similar content. A forge merges with Git, which scores files and breaks ties in its
 * own way, and could put an edit into another stack's file. A pair therefore counts only if no other file comes close to either.
 */
final class RenameSearch {
    /** The search compares every removed file with every added one. */
    private static final int MAX_TOUCHED = 400;

    private static final long MAX_COMPARED = 16 << 20;

    /** In percent. Git takes a file from 50 on. */
    private static final int SIMILAR = 60;

    private static final int RIVAL = 30;

    private final Map<String, ObjectId> removed = new HashMap<>();
    private final Map<String, ObjectId> added = new HashMap<>();

    private RenameSearch() {}

    /** @param touched the paths that differ between the commits; no other folder is read */
    static Map<String, String> between(ObjectReader reader, String from, String to, Set<String> touched)
            throws IOException {
        if (touched.isEmpty()
                || touched.size() > MAX_TOUCHED
                || !touched.stream().allMatch(path -> RepoPath.problem(path).isEmpty())) {
            return Map.of();
        }
        RenameSearch search = new RenameSearch();
        try (TreeWalk walk = new TreeWalk(reader)) {
            walk.setRecursive(true);
            walk.setFilter(PathFilterGroup.createFromStrings(touched));
            walk.addTree(LocalReading.treeOf(reader, from));
            walk.addTree(LocalReading.treeOf(reader, to));
            DiffEntry.scan(walk).forEach(search::note);
        }
        return search.renames(reader);
    }

    private void note(DiffEntry entry) {
        if (entry.getChangeType() == DiffEntry.ChangeType.DELETE
                && entry.getOldMode().getObjectType() == Constants.OBJ_BLOB) {
            removed.put(entry.getOldPath(), entry.getOldId().toObjectId());
        } else if (entry.getChangeType() == DiffEntry.ChangeType.ADD
                && entry.getNewMode().getObjectType() == Constants.OBJ_BLOB) {
            added.put(entry.getNewPath(), entry.getNewId().toObjectId());
        }
    }

    private Map<String, String> renames(ObjectReader reader) throws IOException {
        Map<String, String> renames = onlyPairs(ObjectId::equals);
        removed.keySet().removeAll(renames.keySet());
        added.keySet().removeAll(renames.values());
        indexes(reader)
                .ifPresent(index -> onlyPairs((one, other) -> index.get(one).score(index.get(other), 100) >= RIVAL)
                        .forEach((before, after) -> {
                            if (index.get(removed.get(before)).score(index.get(added.get(after)), 100) >= SIMILAR) {
                                renames.put(before, after);
                            }
                        }));
        return renames;
    }

    /** The removed and added files that match each other and no further file. */
    private Map<String, String> onlyPairs(BiPredicate<ObjectId, ObjectId> match) {
        Map<String, String> pairs = new HashMap<>();
        removed.forEach((before, content) -> {
            List<String> successors = added.keySet().stream()
                    .filter(after -> match.test(content, added.get(after)))
                    .toList();
            if (successors.size() == 1
                    && removed.values().stream()
                                    .filter(other -> match.test(other, added.get(successors.getFirst())))
                                    .count()
                            == 1) {
                pairs.put(before, successors.getFirst());
            }
        });
        return pairs;
    }

    /** Empty if the files are too large to compare. */
    private Optional<Map<ObjectId, SimilarityIndex>> indexes(ObjectReader reader) throws IOException {
        Map<ObjectId, SimilarityIndex> indexes = new HashMap<>();
        long bytes = 0;
        for (ObjectId id : Stream.concat(removed.values().stream(), added.values().stream())
                .distinct()
                .toList()) {
            bytes += reader.getObjectSize(id, Constants.OBJ_BLOB);
            if (bytes > MAX_COMPARED) {
                return Optional.empty();
            }
            try {
                indexes.put(id, SimilarityIndex.create(reader.open(id, Constants.OBJ_BLOB)));
            } catch (SimilarityIndex.TableFullException e) {
                return Optional.empty();
            }
        }
        return Optional.of(indexes);
    }
}
