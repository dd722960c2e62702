package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the {@code backend} block of a root module. Runs override that block, and laptops obey it. */
public final class BackendArguments {
    private BackendArguments() {}

    /** The arguments by name, with the backend's type as {@code type}. A backend block allows only literal values. */
    public static SortedMap<String, String> of(Tree tree, Loading how) {
        SortedMap<String, String> all = new TreeMap<>();
        new LoadedTree(tree, how)
                .call("").stream()
                        .flatMap(root -> root.body().blocks("terraform").stream())
                        .flatMap(terraform -> terraform.body().blocks("backend").stream())
                        .forEach(backend -> {
                            all.put("type", backend.label(0));
                            backend.body().attributes().forEach(it -> add(it.name(), it.value(), all));
                        });
        return all;
    }

    private static void add(String name, Expr value, Map<String, String> into) {
        if (value instanceof Expr.ObjectOf object) {
            object.members().forEach((key, member) -> add(name + "." + key, member, into));
        } else {
            into.put(
                    name,
                    value instanceof Expr.Scalar scalar
                            ? scalar.text()
                            : value.literal().orElse(""));
        }
    }
}
