package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Proves that a computed path stays in the repository. Such a read can do no more than a literal one, so it is no capability. */
final class ContainedReads {

    private final Declarations declared;
    private final LoadedTree tree;
    private final PossiblePaths possible;
    private final Templates templates;

    /** By module call and path expression. Equal expressions share one entry, which covers all of them. */
    private final Map<String, Map<Expr, Optional<Set<PossiblePath>>>> reads = new HashMap<>();

    ContainedReads(Declarations declared) {
        this.declared = declared;
        this.tree = declared.tree();
        this.possible = new PossiblePaths(declared);
        this.templates = new Templates(tree);
    }

    /** All that the path of a file function or of a {@link FileReads} argument can be; empty if it may leave the repository. */
    Optional<Set<PossiblePath>> paths(Expr path, ModuleCall module) {
        return reads.computeIfAbsent(module.path(), any -> new Walk().all(module))
                .getOrDefault(path, Optional.empty());
    }

    /** The same for all calls of the module in a folder. */
    Optional<Set<PossiblePath>> pathsInFolder(Expr path, String folder) {
        return tree.calls().stream()
                .filter(module -> module.folder().equals(folder))
                .map(module -> paths(path, module))
                .reduce(ContainedReads::union)
                .flatMap(all -> all);
    }

    boolean isContained(Expr.Call call, ModuleCall module) {
        return isRead(call)
                && paths(call.arguments().getFirst(), module)
                        .filter(all -> switch (call.name()) {
                            case "templatefile" -> all.stream().allMatch(templates::isPlain);
                            case "fileset" ->
                                PossiblePaths.staysBelow(call) && all.stream().allMatch(PossiblePath::hasNoGlob);
                            default -> true;
                        })
                        .isPresent();
    }

    /** Whether a block is a {@code template_file} whose template is a file of the tree that reads no other. */
    boolean rendersPlainTemplate(Block data, ModuleCall module) {
        return data.label(0).equals("template_file")
                && declared.source(data, module).equals("hashicorp/template")
                && data.body().attribute("filename").isEmpty()
                && data.body()
                                .attribute("template")
                                .map(it -> unquoted(it.value()))
                                .orElse(null)
                        instanceof Expr.Call call
                && call.name().equals("file")
                && isRead(call)
                && paths(call.arguments().getFirst(), module)
                        .filter(all -> all.stream().allMatch(templates::isPlain))
                        .isPresent();
    }

    private static Expr unquoted(Expr expr) {
        return expr instanceof Expr.Text text
                        && text.parts().size() == 1
                        && text.parts().getFirst() instanceof Expr.Part.Hole(Expr inside)
                ? inside
                : expr;
    }

    private static boolean isRead(Expr.Call call) {
        return FileFunctions.reads(call.name())
                && !call.spread()
                && !call.arguments().isEmpty();
    }

    private static Optional<Set<PossiblePath>> union(
            Optional<Set<PossiblePath>> one, Optional<Set<PossiblePath>> other) {
        return one.flatMap(first -> other.map(
                second -> Stream.concat(first.stream(), second.stream()).collect(Collectors.toSet())));
    }

    /** A scope is empty where the meaning of names is not known. */
    private final class Walk {
        private final Map<Expr, Optional<Set<PossiblePath>>> found = new HashMap<>();

        Map<Expr, Optional<Set<PossiblePath>>> all(ModuleCall module) {
            for (Block block : declared.blocks(module).values()) {
                Optional<IteratorScope> scope = Optional.of(IteratorScope.inside(block, module));
                block.body().attributes().stream()
                        .filter(it -> FileReads.reads(block, it))
                        .forEach(it -> read(it.value(), scope));
                body(block.body(), scope, scope);
            }
            return found;
        }

        private void body(Body body, Optional<IteratorScope> outside, Optional<IteratorScope> inside) {
            body.attributes()
                    .forEach(it -> expression(
                            it.value(),
                            it.name().equals("for_each")
                                    ? outside
                                    : inside.filter(any -> !it.name().equals("dynamic"))));
            body.blocks()
                    .forEach(nested -> body(
                            nested.body(),
                            inside,
                            nested.type().equals("dynamic") ? inside.flatMap(it -> it.insideDynamic(nested)) : inside));
        }

        private void expression(Expr expr, Optional<IteratorScope> scope) {
            if (expr instanceof Expr.Call call && isRead(call)) {
                read(call.arguments().getFirst(), scope);
            }
            if (expr instanceof Expr.For loop) {
                expression(loop.inside().getFirst(), scope);
                loop.inside().stream().skip(1).forEach(part -> expression(part, scope.map(it -> it.inside(loop))));
            } else {
                // Template directives bind names, and so do the dynamic blocks of the JSON form.
                boolean binds = !expr.bound().isEmpty()
                        || (expr instanceof Expr.ObjectOf object
                                && object.value("dynamic").isPresent());
                expr.children().forEach(child -> expression(child, binds ? Optional.empty() : scope));
            }
        }

        private void read(Expr path, Optional<IteratorScope> scope) {
            found.merge(
                    path,
                    scope.flatMap(it -> possible.of(path, it))
                            .filter(all -> all.stream()
                                    .allMatch(it -> it.resolve(tree.root()).isPresent())),
                    ContainedReads::union);
        }
    }
}
