package dev.holdpoint.review.scan;

import dev.holdpoint.api.LocalModules;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.EditScope;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the folders in which a stack's changes may edit files. */
public final class StackScope {
    private StackScope() {}

    /** The folders that the signed stack names. */
    public static EditScope signed(StackSpec stack) {
        return new EditScope(
                Objects.requireNonNullElse(stack.path, ""), Objects.requireNonNullElse(stack.sharedPaths, List.of()));
    }

    public static boolean followsCalls(StackSpec stack) {
        return stack.capabilities != null && stack.capabilities.localModules == LocalModules.Called;
    }

    /**
     * The signed folders and, with {@code localModules: Called}, the local modules that the stack calls before or after these edits.
     *
     * @param before lists a path before the edits, as {@code Repository.tree} does
     */
    public static EditScope of(
            StackSpec stack,
            Collection<String> edited,
            Function<String, List<TreeEntry>> before,
            Function<String, List<TreeEntry>> after) {
        EditScope signed = signed(stack);
        List<RepoPath> outside = edited.stream()
                .filter(path -> RepoPath.problem(path).isEmpty())
                .map(RepoPath::new)
                .filter(path -> !signed.contains(path))
                .toList();
        if (!followsCalls(stack) || outside.isEmpty()) {
            return signed;
        }
        Stream<String> modules = Stream.concat(called(stack, before), called(stack, after))
                .distinct()
                .filter(folder -> outside.stream().anyMatch(path -> path.isUnder(folder)))
                .filter(folder -> isNewOrModule(stack, folder, before.apply(folder), outside));
        return new EditScope(
                signed.stackPath(),
                Stream.concat(signed.sharedPaths().stream(), modules).toList());
    }

    /** The folders of the local modules that a tree calls, except the stack's own folder and those above it. */
    public static NavigableSet<String> localModules(StackSpec stack, Tree tree) {
        String root = signed(stack).stackPath();
        // Terragrunt copies a unit's module into the unit's folder.
        Stream<String> copied = UnitManifest.of(tree, root).stream()
                .flatMap(unit -> unit.origins().values().stream())
                .filter(StackScope::isConfiguration)
                .map(StackScope::parent);
        return Stream.concat(ConfigurationParser.modules(tree, stack).byFolder().keySet().stream(), copied)
                .filter(folder -> RepoPath.problem(folder).isEmpty()
                        && !RepoPath.isWithin(root, folder)
                        && !("/" + folder).contains("/.holdpoint/"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> called(StackSpec stack, Function<String, List<TreeEntry>> repository) {
        return StaticScan.inputs(repository, stack).tree() instanceof Tree.Reading.Sound(var tree)
                ? localModules(stack, tree).stream()
                : Stream.empty();
    }

    /** A call must not make application code editable, or a root module that another tool applies. */
    private static boolean isNewOrModule(StackSpec stack, String folder, List<TreeEntry> files, List<RepoPath> edited) {
        List<TreeEntry> aroundEdits = files.stream()
                .filter(file -> isConfiguration(file.rawPath())
                        && edited.stream().anyMatch(path -> path.isUnder(parent(file.rawPath()))))
                .toList();
        return files.isEmpty()
                || (aroundEdits.stream().anyMatch(file -> parent(file.rawPath()).equals(folder))
                        && aroundEdits.stream().noneMatch(file -> hasBackend(stack, file)));
    }

    /** Modules for Terragrunt have an empty backend block, which the unit fills in. */
    private static boolean hasBackend(StackSpec stack, TreeEntry file) {
        return ConfigurationParser.parse(
                        file.rawPath(), new String(file.content(), StandardCharsets.UTF_8).replace("\uFEFF", ""))
                .stream()
                .flatMap(body -> body.blocks("terraform").stream())
                .flatMap(block -> block.body().blocks().stream())
                .anyMatch(block -> block.type().equals("cloud")
                        || (block.type().equals("backend")
                                && (stack.terragrunt == null
                                        || !block.body().attributes().isEmpty())));
    }

    private static boolean isConfiguration(String path) {
        return path.matches(".*\\.(tf|tofu)(\\.json)?");
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }
}
