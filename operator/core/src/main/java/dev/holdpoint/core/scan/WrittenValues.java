package dev.holdpoint.core.scan;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Resolves expressions as far as the files spell them out: through variables and their files, locals, and module
 * arguments and outputs. Nothing is evaluated; an expression that would need evaluation is compared by its text.
 */
final class WrittenValues {
    /** Longer ones are kept by their digest: a text that contains another one twice, a hundred times over, has no end. */
    private static final int LONGEST = 4_096;

    /** From there on the whole tree stands in for what is not followed. */
    private static final int DEEPEST = 200;

    /**
     * A value.
     *
     * @param text equal for equal values
     * @param settled whether the engine comes to the same; else it may, and equal texts still mean equal values
     */
    record Written(String text, boolean settled) {}

    private final LoadedTree tree;
    private final Map<String, Written> known = new HashMap<>();
    private int depth;

    WrittenValues(LoadedTree tree) {
        this.tree = tree;
    }

    /** @param in the module that the expression stands in */
    Written of(Expr value, ModuleCall in) {
        return member(value, in, List.of());
    }

    /** What stands below these names in a value. */
    private Written member(Expr value, ModuleCall in, List<String> names) {
        if (depth > DEEPEST) {
            return new Written(tree.everything().hex(), false);
        }
        depth++;
        Written found = bounded(
                switch (value) {
                    case Expr.Reference reference -> reference(joined(reference.names(), names), in);
                    case Expr.Parentheses group -> member(group.value(), in, names);
                    case Expr.Step step
                    when step.dotted() ->
                        member(step.target(), in, joined(List.of(step.symbol().substring(1)), names));
                    case Expr.Index index when isModule(index.target()) -> ofInstance(index, in, names);
                    case Expr.Index index -> atIndex(index.target(), of(index.key(), in), in, names);
                    case Expr.ObjectOf object
                    when !names.isEmpty()
                            && object.isPlain()
                            && object.value(names.getFirst()).isPresent() ->
                        member(object.value(names.getFirst()).get(), in, names.subList(1, names.size()));
                    case Expr.ListOf list
                    when !names.isEmpty()
                            && place(names.getFirst()) < list.items().size() ->
                        member(list.items().get(place(names.getFirst())), in, names.subList(1, names.size()));
                    case Expr other
                    when !names.isEmpty() ->
                        new Written(whole(other, in).text() + "." + String.join(".", names), false);
                    case Expr other -> whole(other, in);
                });
        depth--;
        return found;
    }

    /** The index comes evaluated: indexes in indexes would be evaluated twice at each level. */
    private Written atIndex(Expr list, Written index, ModuleCall in, List<String> names) {
        return index.settled()
                ? member(list, in, joined(List.of(index.text()), names))
                : new Written(of(list, in).text() + "[" + index.text() + "]." + String.join(".", names), false);
    }

    /** Past the end of any list when it is none. */
    private static int place(String index) {
        return index.matches("\\d{1,6}") ? Integer.parseInt(index) : Integer.MAX_VALUE;
    }

    private static boolean isModule(Expr value) {
        return value instanceof Expr.Reference reference
                && reference.names().size() == 2
                && reference.names().getFirst().equals("module");
    }

    /** All instances of a module have the same outputs, made from other keys. */
    private Written ofInstance(Expr.Index index, ModuleCall in, List<String> names) {
        String output = member(index.target(), in, names).text();
        return new Written(of(index.key(), in).text() + " " + output, false);
    }

    private Written whole(Expr value, ModuleCall in) {
        return switch (value) {
            case Expr.Scalar scalar -> new Written(scalar.text(), true);
            case Expr.Text text -> text(text, in);
            case Expr.ListOf list -> all("[", list, in, true);
            case Expr.ObjectOf object -> all("{", object, in, true);
            case Expr.Call call -> all(call.name() + "(" + file(call, in), call, in, false);
            case Expr.For loop -> all("for " + loop.names(), loop, in, false);
            case Expr.Unary minus
            when minus.operator().equals("-") && minus.operand() instanceof Expr.Scalar number ->
                new Written("-" + number.text(), true);
            case Expr.Compound compound -> all(compound.symbol(), compound, in, false);
            case Expr.Reference reference -> reference(reference.names(), in);
        };
    }

    private Written text(Expr.Text text, ModuleCall in) {
        StringBuilder all = new StringBuilder();
        boolean settled = true;
        for (Expr.Part part : text.parts()) {
            Written one = switch (part) {
                case Expr.Part.Chars(var chars) -> new Written(chars, true);
                case Expr.Part.Hole(var inside) -> of(inside, in);
                case Expr.Part.Directive(var names, var inside) ->
                    all("%" + names, new Expr.ListOf(text.line(), inside), in, false);
            };
            all.append(one.text());
            settled &= one.settled();
        }
        return new Written(all.toString(), settled);
    }

    private Written all(String how, Expr value, ModuleCall in, boolean written) {
        StringBuilder all = new StringBuilder(how);
        boolean settled = written;
        for (Expr child : value.children()) {
            Written one = of(child, in);
            all.append(' ').append(one.text().length()).append(':').append(one.text());
            settled &= one.settled();
        }
        return new Written(all.toString(), settled);
    }

    /** A value that is read from a file changes with it. */
    private String file(Expr.Call call, ModuleCall in) {
        return call.name().startsWith("file") || call.name().startsWith("template")
                ? call.arguments().stream()
                        .findFirst()
                        .flatMap(path -> tree.file(path, in))
                        .orElseGet(tree::everything)
                        .hex()
                : "";
    }

    private Written reference(List<String> names, ModuleCall in) {
        String key = in.path() + String.join(".", names);
        Written before = known.get(key);
        if (before != null) {
            return before;
        }
        // What goes round in a circle is refused by the engine.
        known.put(key, new Written(key, false));
        Written found = names.size() < 2 ? new Written(key, false) : follow(names, in);
        known.put(key, found);
        return found;
    }

    private Written follow(List<String> names, ModuleCall in) {
        String name = names.get(1);
        List<String> below = names.subList(2, names.size());
        Definitions definitions = tree.definitions();
        Function<Definitions.Definition, Written> select = it -> member(it.value(), it.module(), below);
        Optional<Written> found = switch (names.getFirst()) {
            case "local" -> definitions.local(in, name).map(select);
            case "var" ->
                (in.caller().isEmpty()
                                ? tree.variable(name).map(value -> member(value, in, below))
                                : definitions.variable(in, name).map(select))
                        .map(value -> value.settled() ? value : typed(value, name, in));
            case "module" ->
                below.isEmpty()
                        ? tree.called(in, name).map(this::outputs)
                        : tree.called(in, name)
                                .flatMap(called -> definitions.output(called, below.getFirst()))
                                .map(it -> member(it.value(), it.module(), below.subList(1, below.size())));
            case "data" -> below.isEmpty() ? Optional.empty() : data(name, below.getFirst(), in);
            case "terraform" ->
                name.equals("workspace")
                        ? Optional.of(new Written(tree.variables().workspace(), true))
                        : Optional.empty();
            default -> argument(names, in);
        };
        return found.map(value -> names.getFirst().equals("data")
                        ? new Written(String.join(".", names) + value.text(), false)
                        : value)
                .orElseGet(() -> new Written(String.join(".", names), false));
    }

    /** An attribute of a resource changes with the argument that sets it. */
    private Optional<Written> argument(List<String> names, ModuleCall in) {
        List<String> below = names.stream()
                .skip(2)
                .map(it -> names.getFirst().equals("terraform_data") && it.equals("output") ? "input" : it)
                .limit(2)
                .toList();
        return in.body().blocks("resource").stream()
                .filter(block -> block.labels().equals(names.subList(0, 2)))
                .flatMap(block -> below.stream()
                        .skip(
                                block.body()
                                                .attribute("count")
                                                .or(() -> block.body().attribute("for_each"))
                                                .isPresent()
                                        ? 1
                                        : 0)
                        .limit(1)
                        .flatMap(name -> block.body().attribute(name).stream()))
                .findFirst()
                .map(it -> new Written(
                        String.join(".", names) + "=" + of(it.value(), in).text(), false));
    }

    /** A member that nobody wrote comes from its type. */
    private Written typed(Written value, String variable, ModuleCall in) {
        return in.written("variable", variable, "type")
                .map(type -> new Written(value.text() + " as " + of(type, in).text(), false))
                .orElse(value);
    }

    private Written outputs(ModuleCall called) {
        StringBuilder all = new StringBuilder();
        called.body().blocks("output").forEach(output -> add(output.label(0), output.body(), called, all));
        return new Written(all.toString(), false);
    }

    /** What is read depends on how it is looked for. */
    private Optional<Written> data(String type, String name, ModuleCall in) {
        return in.body().blocks("data").stream()
                .filter(block -> block.label(0).equals(type) && block.label(1).equals(name))
                .findFirst()
                .map(block -> {
                    StringBuilder all = new StringBuilder();
                    add("", block.body(), in, all);
                    return new Written(all.toString(), false);
                });
    }

    /** All that stands in a block; equal for equal blocks. */
    String all(Body body, ModuleCall in) {
        StringBuilder all = new StringBuilder();
        add("", body, in, all);
        return all.toString();
    }

    private void add(String name, Body body, ModuleCall in, StringBuilder into) {
        into.append(name).append('{');
        for (Attribute one : body.attributes()) {
            into.append(one.name())
                    .append('=')
                    .append(of(one.value(), in).text())
                    .append(';');
        }
        body.blocks().forEach(block -> add(block.type() + block.labels(), block.body(), in, into));
        into.append('}');
    }

    private static Written bounded(Written value) {
        return value.text().length() <= LONGEST
                ? value
                : new Written(
                        Sha256.of(value.text().getBytes(StandardCharsets.UTF_8)).hex(), value.settled());
    }

    private static List<String> joined(List<String> first, List<String> then) {
        List<String> all = new ArrayList<>(first);
        all.addAll(then);
        return all;
    }
}
