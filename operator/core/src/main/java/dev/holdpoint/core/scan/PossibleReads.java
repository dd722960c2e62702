package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The files that a configuration may read without a literal path in a file function. A file that is too large for a run is left
 * out only if it is none of these, because an archive, a glob or a program would miss it without an error.
 */
final class PossibleReads {
    private final String root;
    private final Optional<ContainedReads> contained;
    private final Set<LikelyPaths.Likely> paths = new HashSet<>();

    /** @param contained empty to judge each path only by its literal parts */
    PossibleReads(String root, List<ConfigurationFile> configuration, Optional<ContainedReads> contained) {
        this.contained = contained;
        this.root = root;
        configuration.forEach(this::add);
    }

    boolean include(String file) {
        return paths.stream().anyMatch(it -> RepoPath.isWithin(file, it.path()) && file.endsWith(it.suffix()));
    }

    private void add(ConfigurationFile file) {
        Optional<String> module = Optional.of(file.folder());
        for (Block block : file.objects()) {
            if (ExternalPrograms.starts(block)
                    || !ConfigurationFile.inside(block.body(), Provisioners::runs)
                            .isEmpty()) {
                paths.add(new LikelyPaths.Likely("", ""));
            }
            block.body().attributes().stream()
                    .filter(it -> FileReads.reads(block, it))
                    .forEach(it ->
                            read(it.value(), it.name().endsWith("_dir") ? "" : TreeFile.suffix(it.value()), module));
        }
        body(file.body(), module);
    }

    private void body(Body body, Optional<String> module) {
        body.attributes().forEach(it -> expression(it.value(), module));
        body.blocks().forEach(it -> body(it.body(), module));
    }

    private void expression(Expr expr, Optional<String> module) {
        if (expr instanceof Expr.Call call
                && FileFunctions.reads(call.name())
                && !call.arguments().isEmpty()) {
            Expr path = call.arguments().getFirst();
            if (!call.name().equals("fileset")) {
                read(path, TreeFile.suffix(path), module);
            } else if (!FileFunctions.isPattern(call)
                    || TreeFile.of(path, root, module).isEmpty()) {
                if (PossiblePaths.staysBelow(call)) {
                    read(path, "", module);
                } else {
                    paths.add(new LikelyPaths.Likely(start(path, module).orElse(""), ""));
                }
            }
            call.arguments().stream().skip(1).forEach(it -> expression(it, module));
        } else if (expr instanceof Expr.Call call) {
            // Here a dot is a separator, as in split(".", name).
            call.arguments().stream()
                    .filter(it -> !it.literal().equals(Optional.of(".")))
                    .forEach(it -> expression(it, module));
        } else if (start(expr, module).isEmpty()) {
            expr.children().forEach(it -> expression(it, module));
        } else if (expr.literal().filter(String::isEmpty).isEmpty()) {
            // Any argument may be a path, such as the context of an image build.
            read(expr, TreeFile.suffix(expr).startsWith(".") ? TreeFile.suffix(expr) : "", module);
        }
    }

    private void read(Expr path, String suffix, Optional<String> module) {
        Optional<Set<PossiblePath>> known = contained.flatMap(it -> it.pathsInFolder(path, module.orElseThrow()));
        if (FileReads.archive(path).isPresent()) {
            return;
        }
        if (known.isPresent()) {
            known.get()
                    .forEach(it ->
                            paths.add(new LikelyPaths.Likely(it.resolve(root).orElseThrow(), suffix)));
        } else {
            paths.add(new LikelyPaths.Likely(start(path, module).orElse(""), suffix));
        }
    }

    private Optional<String> start(Expr path, Optional<String> module) {
        return TreeFile.of(path, root, module).or(() -> TreeFile.folder(path, root, module));
    }
}
