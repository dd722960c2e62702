package dev.holdpoint.review.scan;

import dev.holdpoint.api.LocalModules;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.EditScope;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.MovedRoot;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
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

    /** Whether the stack has moved, and these files still lack its new folder. */
    public static boolean isMoving(StackSpec stack, Function<String, List<TreeEntry>> files) {
        String path = signed(stack).stackPath();
        return stack.movedFrom != null && !MovedRoot.hasRoot(files.apply(path), path);
    }

    /** Whether a proposal for one stack can be split for the other too. */
    public static boolean canPlanTogether(StackSpec named, StackSpec other) {
        return named.capabilities != null
                && other.capabilities != null
                && other.active()
                && other.repository.equals(named.repository)
                && other.observes() == named.observes();
    }

    /** Whether one of these files is outside the folders of the named stack, and in the root module of the other. */
    public static boolean editsOtherRoot(StackSpec named, StackSpec other, Collection<String> files) {
        EditScope scope = signed(named);
        String root = signed(other).stackPath();
        return files.stream()
                .anyMatch(file -> scope.belongsTo(root, file)
                        && RepoPath.problem(file).isEmpty()
                        && !scope.contains(new RepoPath(file)));
    }

    public static boolean followsCalls(StackSpec stack) {
        return stack.capabilities != null && stack.capabilities.localModules == LocalModules.Called;
    }

    /**
     * The signed folders and, with {@code localModules: Called}, the local modules and Terragrunt files that the stack loads.
     *
     * @param before lists a path before the edits, as {@code Repository.tree} does
     */
    public static EditScope of(
            StackSpec stack,
            Collection<String> edited,
            Function<String, List<TreeEntry>> before,
            Function<String, List<TreeEntry>> after) {
        EditScope own = signed(stack);
        EditScope signed = isMoving(stack, before)
                ? new EditScope(
                        own.stackPath(),
                        Stream.concat(own.sharedPaths().stream(), Stream.of(stack.movedFrom))
                                .toList())
                : own;
        List<RepoPath> outside = edited.stream()
                .filter(path -> RepoPath.problem(path).isEmpty())
                .map(RepoPath::new)
                .filter(path -> !signed.contains(path))
                .toList();
        if (!followsCalls(stack) || outside.isEmpty()) {
            return signed;
        }
        Optional<Tree> old = tree(stack, before);
        Optional<Tree> now = tree(stack, after);
        Stream<String> modules = Stream.concat(old.stream(), now.stream())
                .flatMap(tree -> localModules(stack, tree).stream())
                .distinct()
                .filter(folder -> outside.stream().anyMatch(path -> path.isUnder(folder)))
                .filter(folder -> isNewOrModule(stack, folder, before.apply(folder), outside));
        // An include must not make an existing file of another tool editable.
        Stream<String> includes = Stream.concat(
                        includes(stack, old),
                        includes(stack, now).filter(file -> before.apply(file).isEmpty()))
                .filter(file -> edited.contains(file) && isSharedInclude(stack, file, before));
        Stream<String> files = Stream.concat(
                        includes, old.stream().flatMap(tree -> ofModulesAbove(stack, tree, before, outside)))
                // The scope would also cover a folder of the same name.
                .filter(file -> edited.stream().noneMatch(path -> path.startsWith(file + "/")));
        return new EditScope(
                signed.stackPath(),
                Stream.concat(signed.sharedPaths().stream(), Stream.concat(modules, files))
                        .distinct()
                        .toList());
    }

    /** A module above the stack, as at the repository's root, shares its folder with unrelated files, so its own are listed one by one. */
    private static Stream<String> ofModulesAbove(
            StackSpec stack, Tree tree, Function<String, List<TreeEntry>> before, List<RepoPath> edited) {
        return moduleFolders(stack, tree)
                .distinct()
                .filter(folder -> isAbove(stack, folder))
                .flatMap(folder -> {
                    List<RepoPath> own = edited.stream()
                            .filter(path -> parent(path.text()).equals(folder))
                            .filter(path ->
                                    path.segments().getLast().matches("[^.].*\\.(tf|tofu)(\\.json)?|README\\.md"))
                            .toList();
                    return isNewOrModule(stack, folder, before.apply(folder), own)
                            ? own.stream().map(RepoPath::text)
                            : Stream.empty();
                });
    }

    private static Stream<String> includes(StackSpec stack, Optional<Tree> tree) {
        return tree
                .filter(it -> stack.terragrunt != null)
                .flatMap(it -> UnitManifest.of(it, signed(stack).stackPath()))
                .stream()
                .flatMap(unit -> unit.rendering().code().stream());
    }

    /** Hidden files are not shared. Nor is a file that belongs to another unit or module, or would start a new unit. */
    private static boolean isSharedInclude(StackSpec stack, String file, Function<String, List<TreeEntry>> before) {
        return file.endsWith(".hcl")
                && !("/" + file).contains("/.")
                && (isAbove(stack, parent(file))
                        || Stream.concat(
                                        Stream.of(file),
                                        before.apply(parent(file)).stream().map(TreeEntry::rawPath))
                                .noneMatch(path -> isConfiguration(path) || path.contains("/terragrunt.")));
    }

    private static boolean isAbove(StackSpec stack, String folder) {
        return RepoPath.isWithin(signed(stack).stackPath(), folder);
    }

    /** The folders of the local modules that a tree calls, except the stack's own folder and those above it. */
    public static NavigableSet<String> localModules(StackSpec stack, Tree tree) {
        return moduleFolders(stack, tree)
                .filter(folder -> RepoPath.problem(folder).isEmpty()
                        && !isAbove(stack, folder)
                        && !("/" + folder).contains("/.holdpoint/"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> moduleFolders(StackSpec stack, Tree tree) {
        String root = signed(stack).stackPath();
        // Terragrunt copies a unit's module into the unit's folder.
        Stream<String> copied = UnitManifest.of(tree, root).stream()
                .flatMap(unit -> unit.origins().values().stream())
                .filter(StackScope::isConfiguration)
                .map(StackScope::parent);
        return Stream.concat(ConfigurationParser.modules(tree, stack).byFolder().keySet().stream(), copied);
    }

    private static Optional<Tree> tree(StackSpec stack, Function<String, List<TreeEntry>> repository) {
        return StaticScan.inputs(repository, stack).tree() instanceof Tree.Reading.Sound(var tree)
                ? Optional.of(tree)
                : Optional.empty();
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
