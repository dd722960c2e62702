package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Evaluates the simple expressions that addresses are written with: text, variables, locals, {@code each} and the workspace. */
final class StaticValues {
    /** Ends locals that refer to themselves or double in size. */
    private static final int MAX_STEPS = 10_000;

    private static final int MAX_LENGTH = 512;

    private final Map<String, Expr> names = new HashMap<>();
    private int steps;

    /** @param variables those of the module that have a known value */
    StaticValues(Body module, Map<String, Expr> variables, String workspace) {
        variables.forEach((name, value) -> names.put("var." + name, value));
        module.blocks("locals")
                .forEach(locals ->
                        locals.body().attributes().forEach(one -> names.put("local." + one.name(), one.value())));
        names.put("terraform.workspace", literal(workspace));
        names.put("tofu.workspace", literal(workspace));
    }

    /** The result for each instance of a block, with {@code each} set; one empty result if the instances are unknown. */
    List<Optional<String>> instances(Block block, Supplier<Optional<String>> result) {
        steps = 0;
        Optional<Expr> repeated = Blocks.value(block, "for_each");
        if (repeated.isEmpty()) {
            return List.of(result.get());
        }
        Optional<List<Expr.Entry>> instances = resolved(repeated.get()).flatMap(value -> switch (value) {
            case Expr.ListOf list ->
                Optional.of(list.items().stream()
                        .map(item -> new Expr.Entry(item, item))
                        .toList());
            case Expr.ObjectOf object -> Optional.of(object.entries());
            case Expr other -> Optional.empty();
        });
        List<Optional<String>> all = new ArrayList<>();
        for (Expr.Entry instance : instances.orElse(List.of())) {
            names.put("each.key", instance.key());
            names.put("each.value", instance.value());
            all.add(result.get());
        }
        names.keySet().removeAll(Set.of("each.key", "each.value"));
        return instances.isPresent() ? all : List.of(Optional.empty());
    }

    Optional<String> text(Expr expr) {
        return text(expr, 0);
    }

    private Optional<String> text(Expr expr, int depth) {
        if (depth > 50 || !(resolved(expr).orElse(null) instanceof Expr.Text text)) {
            return Optional.empty();
        }
        StringBuilder all = new StringBuilder();
        for (Expr.Part part : text.parts()) {
            Optional<String> value = switch (part) {
                case Expr.Part.Chars(String chars) -> Optional.of(chars);
                case Expr.Part.Hole(Expr inside) -> text(inside, depth + 1);
                case Expr.Part.Directive directive -> Optional.empty();
            };
            if (value.isEmpty() || all.append(value.get()).length() > MAX_LENGTH) {
                return Optional.empty();
            }
        }
        return Optional.of(all.toString());
    }

    boolean isNull(Expr expr) {
        return resolved(expr).orElse(null) instanceof Expr.Scalar scalar
                && scalar.text().equals("null");
    }

    /** The members of an object; empty if it is computed. */
    Optional<Map<String, Expr>> members(Expr expr) {
        return resolved(expr)
                .flatMap(value ->
                        value instanceof Expr.ObjectOf object ? Optional.of(object.members()) : Optional.empty());
    }

    /** Follows references until an expression of another kind. */
    private Optional<Expr> resolved(Expr start) {
        Deque<String> members = new ArrayDeque<>();
        Expr at = start;
        while (at != null && steps++ < MAX_STEPS) {
            if (at instanceof Expr.Reference(var line, var path) && path.size() > 1) {
                path.subList(2, path.size()).reversed().forEach(members::push);
                at = names.get(path.get(0) + "." + path.get(1));
            } else if (at instanceof Expr.Call call
                    && call.name().equals("toset")
                    && call.arguments().size() == 1) {
                at = call.arguments().getFirst();
            } else if (members.isEmpty()) {
                return Optional.of(at);
            } else {
                at = at instanceof Expr.ObjectOf object
                        ? object.value(members.pop()).orElse(null)
                        : null;
            }
        }
        return Optional.empty();
    }

    private static Expr literal(String text) {
        return new Expr.Text(1, List.of(new Expr.Part.Chars(text)));
    }
}
