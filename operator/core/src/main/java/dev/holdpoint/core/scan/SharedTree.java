package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * A stack's tree with the shared modules that it calls laid into it. From there on they are files like any other: scanned, digested,
 * carried, materialised and compared with the plan file by the same code. A run never fetches anything.
 */
public final class SharedTree {
    private final Loading how;
    private final Function<SharedModule, List<TreeEntry>> source;

    private SharedTree(Loading how, Function<SharedModule, List<TreeEntry>> source) {
        this.how = how;
        this.source = source;
    }

    /**
     * Lays them in.
     *
     * @param own the tree as Git has it
     * @param source the files of a listed module, with paths from the root of its package
     */
    public static Tree.Reading of(Tree own, Loading how, Function<SharedModule, List<TreeEntry>> source) {
        List<EditFinding> reserved = own.files().keySet().stream()
                .filter(path -> path.isUnder(how.modules().place()))
                .limit(1)
                .map(path -> new EditFinding(
                        "tree-reserved",
                        Place.of(path).file(),
                        "shared modules that the stack lists are laid there.",
                        "Move the folder elsewhere."))
                .toList();
        if (!reserved.isEmpty()) {
            return new Tree.Reading.Refused(reserved);
        }
        return how.modules().listed().isEmpty()
                ? new Tree.Reading.Sound(own)
                : new SharedTree(how, source).filled(own, Set.of());
    }

    /** Modules call modules: each round brings those that the last one was seen to call. */
    private Tree.Reading filled(Tree tree, Set<String> brought) {
        Set<String> called = new HashSet<>();
        EngineSnapshot.of(tree, how).modules().values().forEach(module -> called.add(module.folder()));
        Set<String> names = new HashSet<>();
        called.forEach(folder -> names.add(how.modules().owner(folder)));
        List<TreeEntry> entries = entries(tree);
        Set<String> now = new HashSet<>(brought);
        for (SharedModule module : how.modules().listed()) {
            if (names.contains(module.name()) && now.add(module.name())) {
                String folder = how.modules().place() + "/" + module.name() + "/";
                source.apply(module)
                        .forEach(entry ->
                                entries.add(new TreeEntry(folder + entry.rawPath(), entry.mode(), entry.content())));
            }
        }
        if (now.equals(brought)) {
            return brought.isEmpty() ? new Tree.Reading.Sound(tree) : finished(tree, called);
        }
        return switch (Tree.read(entries)) {
            case Tree.Reading.Sound(var more) -> filled(more, now);
            case Tree.Reading.Refused(var findings) ->
                new Tree.Reading.Refused(findings.stream().map(this::told).toList());
        };
    }

    private static List<TreeEntry> entries(Tree tree) {
        List<TreeEntry> entries = new ArrayList<>();
        for (Map.Entry<RepoPath, byte[]> file : tree.files().entrySet()) {
            entries.add(new TreeEntry(file.getKey().text(), TreeEntry.REGULAR, file.getValue()));
        }
        return entries;
    }

    private EditFinding told(EditFinding finding) {
        return how.modules()
                .remedy(finding.path())
                .map(whom ->
                        new EditFinding(finding.rule(), finding.path(), finding.saw(), finding.remedy() + " " + whom))
                .orElse(finding);
    }

    private Tree.Reading finished(Tree tree, Set<String> called) {
        List<TreeEntry> entries = entries(tree);
        entries.removeIf(entry -> !isNeeded(new RepoPath(entry.rawPath()), called));
        entries.add(new TreeEntry(
                how.modules().place() + SharedModules.LIST.substring(SharedModules.LIST.lastIndexOf('/')),
                TreeEntry.REGULAR,
                ModuleList.of(new LoadedTree(tree, how), how.modules()).getBytes(StandardCharsets.UTF_8)));
        return Tree.read(entries);
    }

    /**
     * Of a shared module stays what its calls reach. Its examples and tests are configuration, too: whoever wrote them may use other
     * providers and start programs, and what is not there need not be judged.
     */
    private boolean isNeeded(RepoPath path, Set<String> called) {
        if (how.modules().owner(path.text()).isEmpty()) {
            return true;
        }
        String folder = ConfigurationFile.folder(path);
        if (ConfigurationFile.ending(path).isPresent() || ConfigurationScan.isVariables(path.text())) {
            return called.contains(folder);
        }
        while (!called.contains(folder) && folder.contains("/")) {
            folder = folder.substring(0, folder.lastIndexOf('/'));
        }
        return called.contains(folder) && !how.modules().owner(folder).isEmpty();
    }
}
