package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashSet;
import java.util.Set;

/** Collects the strings and numbers that are written in {@code locals}, module calls and {@code for_each}. A plan's JSON lacks most of them. */
final class LocalLiterals {
    private LocalLiterals() {}

    static Set<String> of(LoadedTree tree) {
        Set<String> found = new HashSet<>();
        Set<String> folders = new HashSet<>();
        for (ModuleCall module : tree.calls()) {
            if (folders.add(module.folder())) {
                module.body().blocks().stream()
                        .flatMap(block -> block.body().attributes().stream()
                                .filter(one -> block.type().equals("locals")
                                        || block.type().equals("module")
                                        || one.name().equals("for_each")))
                        .forEach(one -> collect(one.value(), found));
            }
        }
        return found;
    }

    private static void collect(Expr value, Set<String> found) {
        if (value instanceof Expr.Call call && call.name().equals("sensitive")) {
            return;
        }
        if (value instanceof Expr.Scalar scalar) {
            found.add(scalar.text());
        }
        value.literal().ifPresent(found::add);
        value.children().forEach(inner -> collect(inner, found));
    }
}
