package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    Sha256 read(Expr.Call call, ModuleCall from) {
        if (call.spread() || call.arguments().isEmpty()) {
            return tree.everything();
        }
        Expr path = call.arguments().getFirst();
        Optional<String> literal = TreeFile.of(path, tree.root(), Optional.of(from.folder()));
        if (call.name().equals("fileset")) {
            return names(
                    literal.filter(folder -> FileFunctions.isPattern(call)).orElse(""),
                    suffix(call.arguments().getLast()));
        }
        if (literal.isPresent() || call.name().equals("templatefile")) {
            return known.computeIfAbsent(call.name() + " " + literal, key -> tree.read(call, from));
        }
        WrittenValues.Written written = values.of(path, from);
        // A computed path may leave its folder, but it keeps its literal end.
        String suffix = TreeFile.suffix(
                written.settled() && !isCollection(written.text())
                        ? new Expr.Text(1, List.of(new Expr.Part.Chars(written.text())))
                        : path);
        return known.computeIfAbsent(
                "end " + suffix, key -> tree.digest(file -> file.text().endsWith(suffix), true));
    }

    private static boolean isCollection(String text) {
        return text.startsWith("[") || text.startsWith("{");
    }

    private Sha256 names(String folder, String suffix) {
        return known.computeIfAbsent(
                "names " + suffix + "/" + folder,
                key -> tree.digest(
                        file -> RepoPath.isWithin(file.text(), folder)
                                && file.text().endsWith(suffix),
                        false));
    }

    /** The literal end of a glob. */
    private static String suffix(Expr pattern) {
        String end = pattern.literal().orElse("").replaceFirst("(?s)^.*[^A-Za-z0-9_.-]", "");
        return end.endsWith(".") ? "" : end;
    }
}
