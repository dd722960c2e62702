package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the arguments that a resource's nested blocks may set, in static and dynamic blocks alike. One that is proved null is not set. */
final class NestedArguments {
    private static final int MAX_STEPS = 5_000;

    private final Map<String, Set<String>> set = new HashMap<>();

    /** A block that is written as an argument, as in {@code rule = [...]}, may set anything. */
    private final Set<String> assigned = new HashSet<>();

    private int steps;
    private boolean readable = true;

    private NestedArguments() {}

    /** See {@link DeclaredResource#nested}. */
    static Map<String, Set<String>> of(Block resource, Constants.Scope scope) {
        NestedArguments search = new NestedArguments();
        resource.body().attributes().forEach(it -> search.assigned.add(it.name()));
        search.blocks("", resource.body(), scope);
        search.set.keySet().removeIf(search::isAssigned);
        return search.readable ? search.set : Map.of();
    }

    private boolean isAssigned(String path) {
        return assigned.contains(path) || (path.contains(".") && isAssigned(path.substring(0, path.lastIndexOf('.'))));
    }

    /** @param above the path of the body with a dot at its end; empty for the resource */
    private Set<String> blocks(String above, Body body, Constants.Scope scope) {
        // An escape block sets arguments of the body around it, and the JSON form writes dynamic blocks as an argument.
        readable &= body.blocks("_").isEmpty() && body.attribute("dynamic").isEmpty();
        Set<String> names = new HashSet<>();
        for (Block block : body.blocks()) {
            if (!block.type().equals("dynamic")) {
                names.add(block.type());
                enter(above + block.type(), block.body(), scope);
                continue;
            }
            for (Constants.Scope inside : instances(block, scope)) {
                names.add(block.label(0));
                block.body()
                        .blocks("content")
                        .forEach(content -> enter(above + block.label(0), content.body(), inside));
            }
        }
        return names;
    }

    private void enter(String path, Body body, Constants.Scope scope) {
        steps += 1 + body.attributes().size();
        readable &= steps <= MAX_STEPS;
        if (!readable) {
            return;
        }
        Set<String> names = blocks(path + ".", body, scope);
        for (Attribute argument : body.attributes()) {
            if (argument.value().literal().isPresent() || scope.of(argument.value()) != UnitValue.Special.NULL) {
                names.add(argument.name());
                assigned.add(path + "." + argument.name());
            }
        }
        set.computeIfAbsent(path, any -> new HashSet<>()).addAll(names);
    }

    private List<Constants.Scope> instances(Block dynamic, Constants.Scope scope) {
        Optional<Expr> renamed = dynamic.body().attribute("iterator").map(Attribute::value);
        readable &= renamed.map(Expr.Reference.class::isInstance).orElse(true);
        String iterator = renamed.orElse(null) instanceof Expr.Reference name
                ? name.names().getFirst()
                : dynamic.label(0);
        // The keys of a list that is converted to a set are not its indexes.
        return scope.argument(dynamic, "for_each")
                .elements()
                .map(all -> all.values().stream()
                        .map(value -> scope.with(iterator, new UnitValue.Obj(Map.of("value", value), true)))
                        .toList())
                .orElseGet(() -> List.of(scope.with(iterator, UnitValue.Special.UNKNOWN)));
    }
}
