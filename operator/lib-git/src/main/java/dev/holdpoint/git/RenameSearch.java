package dev.holdpoint.git;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.jgit.api.errors.CanceledException;
import org.eclipse.jgit.diff.DiffConfig;
import org.eclipse.jgit.diff.DiffEntry;
import org.eclipse.jgit.diff.RenameDetector;
import org.eclipse.jgit.lib.Config;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.PathFilterGroup;

/** Pairs removed files with added files of similar content. */
final class RenameSearch {
    /** The search compares every removed file with every added one. */
    private static final int MAX_TOUCHED = 400;

    private RenameSearch() {}

    /** @param touched the paths that differ between the commits; no other folder is read */
    static Map<String, String> between(ObjectReader reader, String from, String to, Set<String> touched)
            throws IOException {
        List<String> paths = touched.stream()
                .filter(path -> RepoPath.problem(path).isEmpty())
                .toList();
        if (paths.isEmpty() || touched.size() > MAX_TOUCHED) {
            return Map.of();
        }
        try (TreeWalk walk = new TreeWalk(reader)) {
            walk.setRecursive(true);
            walk.setFilter(PathFilterGroup.createFromStrings(paths));
            walk.addTree(LocalReading.treeOf(reader, from));
            walk.addTree(LocalReading.treeOf(reader, to));
            RenameDetector detector = new RenameDetector(reader, new Config().get(DiffConfig.KEY));
            detector.setBigFileThreshold(Tree.MAX_FILE);
            detector.addAll(DiffEntry.scan(walk));
            return detector.compute(reader, NullProgressMonitor.INSTANCE).stream()
                    .filter(entry -> entry.getChangeType() == DiffEntry.ChangeType.RENAME)
                    .collect(Collectors.toMap(DiffEntry::getOldPath, DiffEntry::getNewPath, (first, second) -> first));
        } catch (CanceledException e) {
            throw new IllegalStateException("nothing cancels the search", e);
        }
    }
}
