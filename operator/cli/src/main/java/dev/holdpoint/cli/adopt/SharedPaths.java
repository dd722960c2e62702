package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.change.RepoPath;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The places outside a stack's own in which its changes may edit files. */
final class SharedPaths {
    private static final int MAX_PATHS = 32;

    private SharedPaths() {}

    /**
     * The folders of the stack's inputs. Folders that contain the stack's own are left out, because they would let a change edit far
     * more than the stack uses. So are the folders of other root modules, which a change may not edit.
     *
     * @param files the variable files and those that Terragrunt reads; any in folders above the stack, such as root.hcl, are listed one by one
     * @param sources the folders and files that the root module is generated from
     */
    static List<String> of(
            String root, Stream<String> inputs, Stream<String> files, Set<String> roots, Stream<String> sources) {
        Predicate<String> shareable = folder ->
                !RepoPath.isWithin(root, folder) && !RepoPath.isWithin(folder, root) && !roots.contains(folder);
        Set<String> folders =
                outermost(inputs.map(RepoPaths::parent).filter(shareable).collect(Collectors.toSet()));
        for (int depth = folders.stream()
                        .mapToInt(folder -> RepoPaths.segments(folder).size())
                        .max()
                        .orElse(0);
                depth > 1 && folders.size() > MAX_PATHS;
                depth--) {
            int deepest = depth;
            folders = outermost(folders.stream()
                    .map(folder ->
                            RepoPaths.segments(folder).size() == deepest && shareable.test(RepoPaths.parent(folder))
                                    ? RepoPaths.parent(folder)
                                    : folder)
                    .collect(Collectors.toSet()));
        }
        Stream<String> above = files.filter(file -> RepoPaths.name(file).matches(".+\\.\\w+")
                && RepoPath.isWithin(root, RepoPaths.parent(file))
                && !RepoPaths.parent(file).equals(root)
                && !roots.contains(RepoPaths.parent(file)));
        return Stream.concat(Stream.concat(folders.stream(), above), sources)
                .distinct()
                .limit(MAX_PATHS)
                .toList();
    }

    private static Set<String> outermost(Set<String> folders) {
        return folders.stream()
                .filter(folder -> RepoPaths.upwards(folder).stream().skip(1).noneMatch(folders::contains))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
