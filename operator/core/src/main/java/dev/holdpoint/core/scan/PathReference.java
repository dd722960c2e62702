package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place where configuration names another path of the repository.
 *
 * @param suffix only files whose names end with it are read
 * @param target the path, given the folders of the root module and of the calling module; empty if it is computed or leaves the repository
 */
record PathReference(Kind kind, int line, String suffix, BiFunction<String, String, Optional<String>> target) {
    /** The literal folders at the start of a glob, and the literal text at its end. */
    private static final Pattern FOLDERS = Pattern.compile("^[^*?\\[{\\\\]*/");

    private static final String WILDCARDS = "*?]}\\/";

    enum Kind {
        MODULE,
        TEMPLATE,
        FILES
    }

    /** All references in a configuration file. */
    static List<PathReference> in(ConfigurationFile source) {
        List<PathReference> found = new ArrayList<>();
        for (Block call : source.body().blocks("module")) {
            String path = SharedModules.literal(call, "source");
            if (SharedModules.isLocal(path)) {
                found.add(new PathReference(
                        Kind.MODULE, call.line(), "", (root, module) -> ModuleSources.resolve(module, path)));
            }
        }
        for (Block block : source.objects()) {
            for (Attribute attribute : block.body().attributes()) {
                if (FileReads.reads(block, attribute) || isChart(block, attribute)) {
                    found.add(of(Kind.FILES, attribute.value(), false));
                }
            }
        }
        Expressions.calls(source.body(), (call, hidden) -> of(call, hidden).ifPresent(found::add));
        return found;
    }

    /** All references in a template file. */
    static List<PathReference> in(Expr template) {
        List<PathReference> found = new ArrayList<>();
        Expressions.calls(template, true, (call, hidden) -> of(call, hidden).ifPresent(found::add));
        return found;
    }

    /** A chart is a folder, or a name in a chart repository. */
    private static boolean isChart(Block block, Attribute attribute) {
        return block.label(0).startsWith("helm_") && attribute.name().equals("chart");
    }

    private static Optional<PathReference> of(Expr.Call call, boolean hidden) {
        if (call.arguments().isEmpty() || !FileFunctions.reads(call.name())) {
            return Optional.empty();
        }
        PathReference path = of(
                call.name().equals("templatefile") ? Kind.TEMPLATE : Kind.FILES,
                call.arguments().getFirst(),
                hidden);
        return call.name().equals("fileset")
                ? call.arguments().getLast().literal().map(path::matching)
                : Optional.of(path);
    }

    private static PathReference of(Kind kind, Expr path, boolean hidden) {
        return new PathReference(
                kind,
                path.line(),
                "",
                (root, module) -> TreeFile.of(path, root, hidden ? Optional.empty() : Optional.of(module)));
    }

    /** Narrows a folder to a superset of the files that a glob matches. */
    private PathReference matching(String glob) {
        Matcher folders = FOLDERS.matcher(glob);
        String below = folders.find() ? folders.group() : "";
        int start = glob.length();
        while (start > 0 && WILDCARDS.indexOf(glob.charAt(start - 1)) < 0) {
            start--;
        }
        return new PathReference(
                kind,
                line,
                glob.substring(start),
                (root, module) -> target.apply(root, module).flatMap(folder -> ModuleSources.resolve(folder, below)));
    }
}
