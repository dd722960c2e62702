package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Narrows what a file function may return to the files that it can read, so that an edit elsewhere does not count. */
final class ReadContents {

    private final LoadedTree tree;
    private final WrittenValues values;
    private final Map<String, Sha256> known = new HashMap<>();

    ReadContents(LoadedTree tree) {
        this.tree = tree;
        this.values = new WrittenValues(tree);
    }

    /** Changes with the result of the call, if its arguments stay the same. */
    Sha256 read(Expr.Call call, List<SymbolicValue> arguments, ModuleCall from) {
        if (call.spread() || call.arguments().isEmpty()) {
            return tree.everything();
        }
        PathPattern path =
                path(call.arguments().getFirst(), arguments.getFirst().pattern(), from);
        PathPattern read = call.name().equals("fileset")
                ? path.then(PathPattern.literal("/")).then(matches(call))
                : path;
        return known.computeIfAbsent(call.name() + " " + read.text(), key -> {
            Predicate<RepoPath> files = read.names(tree.root());
            // A template that calls file functions itself may read any file.
            return call.name().equals("templatefile")
                            && tree.contents().keySet().stream()
                                    .filter(files)
                                    .anyMatch(file -> tree.readsFiles(file.text()))
                    ? tree.everything()
                    : tree.digest(files, !call.name().equals("fileset"));
        });
    }

    /** {@link WrittenValues} also resolves an index, as in {@code local.paths[var.stage]}. */
    private PathPattern path(Expr path, PathPattern pattern, ModuleCall from) {
        if (pattern.isLiteral()) {
            return pattern;
        }
        WrittenValues.Written written = values.of(path, from);
        return written.settled() ? PathPattern.ANY.then(PathPattern.literal(written.text())) : pattern;
    }

    /** The results of a call of {@code fileset}. */
    static PathPattern matches(Expr.Call fileset) {
        PathPattern glob = PathPattern.glob(fileset.arguments().stream()
                .skip(1)
                .findFirst()
                .flatMap(Expr::literal)
                .orElse(""));
        return FileFunctions.isPattern(fileset) ? glob : PathPattern.ANY.then(glob);
    }
}
