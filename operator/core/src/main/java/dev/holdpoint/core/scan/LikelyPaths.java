package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Guesses which files outside its module a configuration reads through a capability: the literal start of a computed path,
 * and a script that a command names. A wrong guess costs an input too many or a plan that misses a file, never safety.
 */
final class LikelyPaths {

    /** A relative path that climbs, as one word of a command or of an argument. */
    private static final Pattern CLIMBING = Pattern.compile("(?<![\\w./-])(/?)((?:\\./)?(?:\\.\\./)++[\\w.@/-]*+)");

    private static final Pattern FILE = Pattern.compile(".*/[^/]*[^/.]\\.\\w+");

    /** A file, or the files of a folder whose names end with a suffix. */
    record Likely(String path, String suffix) {}

    private final String root;
    private final String module;
    private final Set<Likely> found = new LinkedHashSet<>();

    private LikelyPaths(String root, String module) {
        this.root = root;
        this.module = module;
    }

    /** @param module the folder of the file */
    static Set<Likely> in(Body file, String root, String module) {
        LikelyPaths paths = new LikelyPaths(root, module);
        Expressions.calls(file, (call, hidden) -> paths.read(call));
        paths.body(file);
        return paths.found;
    }

    private void read(Expr.Call call) {
        if (FileFunctions.reads(call.name()) && !call.arguments().isEmpty()) {
            Expr path = call.arguments().getFirst();
            boolean set = call.name().equals("fileset");
            if (TreeFile.of(path, root, Optional.of(module)).isEmpty() || (set && !FileFunctions.isPattern(call))) {
                TreeFile.folder(path, root, Optional.of(module))
                        .or(() -> TreeFile.of(path, root, Optional.of(module)))
                        .ifPresent(folder -> found.add(new Likely(
                                folder, TreeFile.suffix(set ? call.arguments().getLast() : path))));
            }
        }
    }

    private void body(Body body) {
        body.attributes().stream()
                .filter(attribute -> !attribute.name().equals("description"))
                .forEach(attribute -> expression(attribute.value()));
        body.blocks().forEach(block -> body(block.body()));
    }

    private void expression(Expr expr) {
        if (expr instanceof Expr.Text text) {
            for (Expr.Part part : text.parts()) {
                if (part instanceof Expr.Part.Chars(String chars)) {
                    CLIMBING.matcher(chars)
                            .results()
                            .filter(it -> FILE.matcher(it.group(2)).matches())
                            .forEach(it -> file(it.group(2), !it.group(1).isEmpty()));
                }
            }
        }
        expr.children().forEach(this::expression);
    }

    /** After a slash the path continues a folder, which may be the module's or the root module's. */
    private void file(String relative, boolean continued) {
        for (String from : continued ? List.of(module, root) : List.of(root)) {
            ModuleSources.resolve(from, relative).ifPresent(path -> found.add(new Likely(path, "")));
        }
    }
}
