package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.RepositoryFiles;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.scan.hcl.Unreadable;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A stack's inputs: its folder, and all modules and files that its configuration reaches inside the repository. Symbolic links become
 * copies of their targets, so a run sees regular files only.
 *
 * @param tree the files, by path from the root of the repository
 * @param paths where an edit changes the tree
 * @param used the part of that which the root module reaches: without unused subfolders and variable files of the stack's folder
 */
public record StackInputs(Tree.Reading tree, InputPaths paths, InputPaths used) {
    /** @param repository lists paths as {@link RepositoryFiles} needs it */
    public static StackInputs read(Function<String, List<TreeEntry>> repository, Loading how) {
        return new Collector(new RepositoryFiles(repository), how).collect();
    }

    private static final class Collector {
        /** A few links to folders with links can unfold to more paths than a disk can store. */
        private static final int MAX_STEPS = 20 * Tree.MAX_FILES;

        private final RepositoryFiles repository;
        private final Loading how;
        private final List<TreeEntry> entries = new ArrayList<>();
        private final Map<String, TreeEntry> byPath = new HashMap<>();
        private final Set<FileSelection> selected = new HashSet<>();
        private final Set<String> followed = new HashSet<>();
        private final Set<String> templates = new HashSet<>();
        private final Deque<Runnable> unread = new ArrayDeque<>();
        private final List<InputPaths.Read> reads = new ArrayList<>();
        private final Set<EditFinding> findings = new LinkedHashSet<>();
        private final List<ConfigurationFile> configuration = new ArrayList<>();

        /** Files of the stack's folder that exceed the limit, and refuse the tree only if they may be read. */
        private final List<TreeEntry> large = new ArrayList<>();

        private int steps;

        Collector(RepositoryFiles repository, Loading how) {
            this.repository = repository;
            this.how = how;
        }

        StackInputs collect() {
            select(new FileSelection(how.root(), true, ""));
            automaticVariables();
            how.variables().paths(how.root()).forEach(file -> select(FileSelection.all(file.text())));
            how.capabilities().inputs().forEach(this::listed);
            follow();
            InputPaths used = new InputPaths(reads);
            select(new FileSelection(how.root(), true, "", FileSelection.Required.ALL));
            select(FileSelection.optional(how.root(), ""));
            follow();
            if (!large.isEmpty()) {
                PossibleReads possibleReads = new PossibleReads(how.root(), configuration, containedReads());
                large.stream()
                        .filter(file -> possibleReads.include(file.rawPath()))
                        .forEach(this::add);
            }
            return new StackInputs(tree(), new InputPaths(reads), used);
        }

        /** Empty for a Terragrunt unit, whose inputs are not in the tree yet. */
        private Optional<ContainedReads> containedReads() {
            try {
                return how.capabilities().enabled()
                                && !isTooLarge()
                                && Tree.read(entries) instanceof Tree.Reading.Sound(var tree)
                                && !tree.files().containsKey(TerragruntScan.inUnit(how.root(), TerragruntUnit.FILE))
                        ? Optional.of(new ContainedReads(new Declarations(new LoadedTree(tree, how))))
                        : Optional.empty();
            } catch (Undecidable e) {
                // Every computed path then counts as naming the large file.
                return Optional.empty();
            }
        }

        private void listed(String path) {
            Optional<String> inside = ModuleSources.resolve("", path)
                    .filter(it -> RepoPath.problem(it).isEmpty());
            if (inside.isEmpty()
                    || real(inside.get()).map(repository::at).orElse(List.of()).isEmpty()) {
                findings.add(
                        new EditFinding(
                                "tree-input-missing",
                                "spec.capabilities.inputs",
                                "the stack lists the input " + Place.quoted(path) + ", which is not in the repository.",
                                "Restore it, or ask a platform engineer to correct the list (paths start at the repository's root)."));
            }
            inside.map(FileSelection::all).ifPresent(this::select);
        }

        private void automaticVariables() {
            repository.resolve(how.root()).real().ifPresent(root -> {
                Predicate<String> loaded = file -> LoadedTree.isAutomatic(FileSelection.moved(file, root, ""));
                reads.add(new InputPaths.Read(root, loaded));
                repository.at(root).stream()
                        .map(TreeEntry::rawPath)
                        .filter(loaded)
                        .forEach(file -> select(FileSelection.all(FileSelection.moved(file, root, how.root()))));
            });
        }

        private void follow() {
            while (!unread.isEmpty() && !isTooLarge()) {
                unread.poll().run();
            }
        }

        private boolean isTooLarge() {
            return steps > MAX_STEPS || entries.size() > Tree.MAX_FILES || repository.isTruncated();
        }

        private Tree.Reading tree() {
            if (isTooLarge()) {
                return new Tree.Reading.Refused(List.of(new EditFinding(
                        "tree-too-large",
                        "(all)",
                        "the stack and the folders that it refers to have more than " + Tree.MAX_FILES + " files or "
                                + Tree.MAX_BYTES + " bytes.",
                        "Split the stack, or refer to smaller folders.")));
            }
            Tree.Reading tree = Tree.read(entries);
            if (tree instanceof Tree.Reading.Refused(var more)) {
                findings.addAll(more);
            }
            return findings.isEmpty() ? tree : new Tree.Reading.Refused(List.copyOf(findings));
        }

        private void select(FileSelection selection) {
            if (selected.add(selection)) {
                copy(selection, selection.path(), selection.path(), Set.of());
            }
        }

        /**
         * Adds the file or folder {@code from} to the tree as {@code to}.
         *
         * @param through the links that are being expanded
         */
        private void copy(FileSelection selection, String from, String to, Set<String> through) {
            RepositoryFiles.Resolved resolved = repository.resolve(from);
            resolved.links().forEach(link -> reads.add(new InputPaths.Read(link, file -> false)));
            if (resolved.real().isEmpty()) {
                badLink(selection, to, "is absolute, leads out of the repository or loops");
                return;
            }
            String real = resolved.real().get();
            List<TreeEntry> found = repository.at(real);
            steps += found.size() + 1;
            Predicate<String> scope = selection.scope(found.stream()
                    .map(entry -> FileSelection.moved(entry.rawPath(), real, to))
                    .toList());
            reads.add(new InputPaths.Read(real, selects(scope, selection.suffix(), real, to)));
            if (found.isEmpty() && !through.isEmpty()) {
                brokenLink(selection, to, "points to " + EditRules.printable(real) + ", which does not exist");
            }
            for (TreeEntry entry : found) {
                String path = FileSelection.moved(entry.rawPath(), real, to);
                if (isTooLarge() || !scope.test(path)) {
                    continue;
                }
                if (entry.isLink()) {
                    expand(selection, entry.rawPath(), path, through);
                } else if (selection.module()
                        && selection.requires(path)
                        && entry.content().length > Tree.MAX_FILE
                        && !ConfigurationFile.isConfiguration(path)) {
                    large.add(new TreeEntry(path, entry.mode(), entry.content()));
                } else if (selection.requires(path) || (path.endsWith(selection.suffix()) && isUsable(path, entry))) {
                    add(new TreeEntry(path, entry.mode(), entry.content()));
                    if (selection.module()
                            && isUsable(path, entry)
                            && ConfigurationFile.isLoaded(new RepoPath(path))
                            && followed.add(path)) {
                        unread.add(() -> configuration(new RepoPath(path), entry.content()));
                    }
                }
            }
        }

        /** Static, so that cached {@link InputPaths} keep no file contents alive. */
        private static Predicate<String> selects(Predicate<String> scope, String suffix, String real, String to) {
            return file -> {
                String path = FileSelection.moved(file, real, to);
                return scope.test(path) && path.endsWith(suffix);
            };
        }

        private void expand(FileSelection selection, String link, String to, Set<String> through) {
            Set<String> longer = new HashSet<>(through);
            if (longer.add(link) && RepoPath.problem(to).isEmpty()) {
                copy(selection, link, to, longer);
            } else {
                badLink(selection, to, "loops, or has a name that is not allowed");
            }
        }

        /** Refused anywhere in the stack's folder, even if nothing reads it. */
        private void badLink(FileSelection selection, String path, String why) {
            brokenLink(
                    selection.path().equals(how.root()) && !selection.module() ? FileSelection.all(path) : selection,
                    path,
                    why);
        }

        private void brokenLink(FileSelection selection, String path, String why) {
            if (selection.requires(path)) {
                findings.add(new EditFinding(
                        "tree-not-a-file",
                        EditRules.printable(path),
                        "this symbolic link " + why + ".",
                        "Point it to a file or folder of the repository by a relative path, or remove it."));
            }
        }

        private static boolean isUsable(String path, TreeEntry entry) {
            return entry.isRegular()
                    && entry.content().length <= Tree.MAX_FILE
                    && RepoPath.problem(path).isEmpty();
        }

        /** Two different files of one name are both kept, so that the tree is refused. */
        private void add(TreeEntry entry) {
            TreeEntry before = byPath.putIfAbsent(entry.rawPath(), entry);
            if (before == null || !Arrays.equals(before.content(), entry.content())) {
                entries.add(entry);
            }
        }

        /** The scan reports files that cannot be parsed. */
        private void configuration(RepoPath path, byte[] content) {
            if (SourceText.of(content) instanceof SourceText.Plain(var text)
                    && (path.text().endsWith(".json") ? how.json().configuration(text) : HclReader.read(text))
                            instanceof HclReading.Read(var body)) {
                PathReference.in(new ConfigurationFile(path, body)).forEach(reference -> reach(path, reference));
                configuration.add(new ConfigurationFile(path, body));
                if (how.capabilities().enabled()) {
                    LikelyPaths.in(body, how.root(), ConfigurationFile.folder(path))
                            .forEach(this::likely);
                    String folder = ConfigurationFile.folder(path);
                    if (ConstantSources.hasComputed(body) && followed.add(folder + "/")) {
                        // The module's other files are queued already, and may have the locals.
                        unread.add(() -> constantSources(folder));
                    }
                }
            }
        }

        private void constantSources(String folder) {
            ConstantSources.resolve(
                            configuration.stream()
                                    .filter(file -> file.folder().equals(folder))
                                    .toList(),
                            RootVariables.in(folder, how.root(), this::usableFiles, how.variables(), how.json()))
                    .forEach(file -> PathReference.in(file).forEach(reference -> reach(file.path(), reference)));
        }

        private Map<RepoPath, byte[]> usableFiles() {
            return byPath.values().stream()
                    .filter(it -> isUsable(it.rawPath(), it))
                    .collect(Collectors.toMap(it -> new RepoPath(it.rawPath()), TreeEntry::content));
        }

        private void likely(LikelyPaths.Likely path) {
            steps++;
            if (RepoPath.problem(path.path()).isEmpty() && !isTooLarge()) {
                select(FileSelection.optional(path.path(), path.suffix()));
            }
        }

        private void template(String path) {
            TreeEntry entry = byPath.get(path);
            if (entry != null
                    && isUsable(path, entry)
                    && SourceText.of(entry.content()) instanceof SourceText.Plain(var text)) {
                try {
                    PathReference.in(HclReader.template(text))
                            .forEach(reference -> reach(new RepoPath(path), reference));
                } catch (Unreadable e) {
                    // The scan reports it.
                }
            }
        }

        private void reach(RepoPath file, PathReference reference) {
            String folder = ConfigurationFile.folder(file);
            Optional<String> target = reference
                    .target()
                    .apply(how.root(), folder)
                    .filter(path -> path.isEmpty() || RepoPath.problem(path).isEmpty());
            if (target.isEmpty() || isTooLarge()) {
                return;
            }
            steps++;
            Optional<String> inCheckout = real(how.root())
                    .flatMap(root ->
                            real(folder).flatMap(module -> reference.target().apply(root, module)))
                    .flatMap(this::real);
            if (!inCheckout.equals(real(target.get()))) {
                findings.add(new EditFinding(
                        "tree-link-parent",
                        EditRules.printable(file.text()) + ":" + reference.line(),
                        "this path uses \"..\" to leave a folder that is a symbolic link.",
                        "Call the module by its real path instead of through the link."));
                return;
            }
            select(new FileSelection(target.get(), reference.kind() == PathReference.Kind.MODULE, reference.suffix()));
            if (reference.kind() == PathReference.Kind.TEMPLATE && templates.add(target.get())) {
                unread.add(() -> template(target.get()));
            }
        }

        private Optional<String> real(String path) {
            return repository.resolve(path).real();
        }
    }
}
