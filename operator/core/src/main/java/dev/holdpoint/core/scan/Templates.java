package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.Unreadable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What the files of a tree would read if they were rendered as templates. */
final class Templates {

    /** A call needs an interpolation or a directive before it. Comments may separate a function's name from its arguments. */
    private static final Pattern MAY_READ = Pattern.compile("file|templatestring");

    private final LoadedTree tree;
    private final Set<RepoPath> loaded;
    private final Map<String, Boolean> anyReads = new HashMap<>();
    private final Map<PossiblePath, Boolean> plain = new HashMap<>();
    private Optional<String> readers = Optional.empty();
    private final Map<RepoPath, Optional<List<Expr.Call>>> reads = new HashMap<>();

    Templates(LoadedTree tree) {
        this.tree = tree;
        this.loaded = tree.files();
    }

    /** Whether a template, or one that it renders, reads a computed path. */
    boolean readsComputedPath(String path) {
        return readsComputedPath(path, new HashSet<>());
    }

    private boolean readsComputedPath(String path, Set<String> seen) {
        if (!seen.add(path)
                || !RepoPath.problem(path).isEmpty()
                || !tree.contents().containsKey(new RepoPath(path))) {
            return false;
        }
        return reads(new RepoPath(path))
                .map(calls -> calls.stream().anyMatch(call -> isComputed(call, seen)))
                .orElse(true);
    }

    private boolean isComputed(Expr.Call call, Set<String> seen) {
        if (call.name().equals("templatestring")
                || call.spread()
                || call.arguments().isEmpty()) {
            return true;
        }
        return TreeFile.of(call.arguments().getFirst(), tree.root(), Optional.empty())
                .map(path -> call.name().equals("templatefile")
                        ? readsComputedPath(path, seen)
                        : call.name().equals("fileset") && !FileFunctions.isPattern(call))
                .orElse(true);
    }

    /** Whether any file whose name ends with this may read a file when it is rendered. */
    boolean anyReads(String suffix) {
        return anyReads.computeIfAbsent(
                suffix,
                end -> tree.contents().keySet().stream()
                        .anyMatch(file -> file.text().endsWith(end) && mayRead(file)));
    }

    /** Whether every file that a path can name is in the tree, and reads no file when it is rendered. */
    boolean isPlain(PossiblePath path) {
        return plain.computeIfAbsent(
                path,
                any -> path.resolve(tree.root())
                        .filter(at -> {
                            if (path.isExact()) {
                                // The empty string, a usual default, names the root module's folder. The engine fails
                                // on that.
                                return at.equals(tree.root())
                                        || (RepoPath.problem(at).isEmpty() && isPlain(new RepoPath(at)));
                            }
                            String ending = path.ending();
                            return !ending.isEmpty()
                                    && tree.contents().keySet().stream()
                                            .filter(file -> RepoPath.isWithin(file.text(), at)
                                                    && file.text().endsWith(ending))
                                            .allMatch(this::isPlain);
                        })
                        .isPresent());
    }

    private boolean isPlain(RepoPath file) {
        return tree.contents().containsKey(file)
                && !loaded.contains(file)
                && SourceText.of(tree.contents().get(file)) instanceof SourceText.Plain
                && !mayRead(file);
    }

    private boolean mayRead(RepoPath file) {
        return !loaded.contains(file)
                && reads(file).map(calls -> !calls.isEmpty()).orElse(true);
    }

    /**
     * Changes with every file that reads files when it is rendered, and with the files that may choose its paths. A file of the
     * configuration is left out: the engine loads it, so it is no template.
     */
    String readers() {
        if (readers.isEmpty()) {
            readers = Optional.of(
                    tree.assets().hex() + tree.digest(this::mayRead, true).hex());
        }
        return readers.get();
    }

    /** Empty if the file may be a template and cannot be parsed. */
    private Optional<List<Expr.Call>> reads(RepoPath file) {
        return reads.computeIfAbsent(file, path -> {
            String text = new String(tree.contents().get(path), StandardCharsets.UTF_8);
            List<Expr.Call> calls = new ArrayList<>();
            if (!(text.contains("${") || text.contains("%{"))
                    || !MAY_READ.matcher(text).find()) {
                return Optional.of(calls);
            }
            try {
                Expressions.calls(HclReader.template(text), true, (call, hidden) -> {
                    if (FileFunctions.reads(call.name()) || call.name().equals("templatestring")) {
                        calls.add(call);
                    }
                });
                return Optional.of(calls);
            } catch (Unreadable e) {
                return Optional.empty();
            }
        });
    }
}
