package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.git.CommitDraft.FileWrite;
import dev.holdpoint.ports.git.Repository;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A commit's files as they would be after some edits. Nothing is written, because the edits are not checked yet. */
record EditedTree(Repository repository, String base, Map<String, FileWrite> writes) {
    /** Lists a path as {@link Repository#tree} does. */
    List<TreeEntry> list(String folder) {
        Stream<TreeEntry> kept =
                repository.tree(base, folder).stream().filter(entry -> !writes.containsKey(entry.rawPath()));
        // One listing of the source keeps the repository's limits on files and bytes.
        Stream<TreeEntry> copied = writes.values().stream()
                .flatMap(write -> write instanceof FileWrite.CopyFrom(var source) ? Stream.of(source) : Stream.empty())
                .distinct()
                .flatMap(source -> repository.tree(source, folder).stream())
                .filter(entry -> writes.get(entry.rawPath()) instanceof FileWrite.CopyFrom);
        Stream<TreeEntry> inline = writes.keySet().stream()
                .filter(path -> RepoPath.isWithin(path, folder))
                .flatMap(path -> writes.get(path) instanceof FileWrite.Put(var content, var mode)
                        ? Stream.of(new TreeEntry(path, mode, content))
                        : Stream.empty());
        return Stream.of(kept, copied, inline).flatMap(entries -> entries).toList();
    }
}
