package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.DeclaredResource.Named;
import dev.holdpoint.core.scan.Repetitions.Times;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Distinguishes a plain reference such as {@code aws_iam_policy.app.arn} from a value computed from it, following
 * variables, locals and outputs. An expression that it does not understand refers to nothing.
 */
final class BareNames {
    /** They hand on what they get, or one item of it. */
    private static final Set<String> PASSING =
            Set.of("coalesce", "nonsensitive", "one", "sensitive", "tostring", "try");

    /** Local values that use one another twice each have no end. */
    private static final int MOST_STEPS = 500;

    private static final Set<String> NO_RESOURCES =
            Set.of("data", "each", "count", "path", "self", "terraform", "tofu");

    private static final Set<List<String>> STEADY = Set.of(List.of("each", "key"), List.of("count", "index"));

    private final LoadedTree tree;
    private final Constants constants;

    /** Has a budget of its own, so that many nested blocks cannot use up that of the top-level arguments. */
    private final Constants deeper;

    private final Repetitions repetitions = new Repetitions();
    private int steps;

    private BareNames(LoadedTree tree) {
        this.tree = tree;
        this.constants = new Constants(tree);
        this.deeper = new Constants(tree);
    }

    /** Address in the configuration → what is written there. */
    static Map<String, DeclaredResource> of(LoadedTree tree) {
        Map<String, DeclaredResource> all = new HashMap<>();
        BareNames names = new BareNames(tree);
        for (ModuleCall module : tree.calls()) {
            for (Block resource : module.body().blocks("resource")) {
                all.put(module.path() + resource.label(0) + "." + resource.label(1), names.declared(resource, module));
            }
        }
        return all;
    }

    private DeclaredResource declared(Block resource, ModuleCall in) {
        Set<String> set = new HashSet<>();
        Map<String, Set<Named>> names = new HashMap<>();
        for (Attribute one : resource.body().attributes()) {
            steps = 0;
            set.add(one.name());
            named(one.value(), in, List.of())
                    .or(() -> ofEach(one.value(), resource, in))
                    .or(() -> ProofNames.of(one.value(), resource, in).map(Set::of))
                    .filter(found -> !found.isEmpty())
                    .ifPresent(found -> names.put(one.name(), found));
        }
        resource.body()
                .blocks()
                .forEach(block -> set.add(block.type().equals("dynamic") ? block.label(0) : block.type()));
        return new DeclaredResource(
                set,
                names,
                UnsetArguments.of(resource, constants.in(in)),
                NestedArguments.of(resource, deeper.in(in)),
                ValueOutlines.ofPolicies(resource, in, tree, constants));
    }

    /** {@code each.value.id}, where the block is repeated for the instances of another resource or module. */
    private Optional<Set<Named>> ofEach(Expr value, Block resource, ModuleCall in) {
        return value instanceof Expr.Reference(int line, List<String> names)
                        && names.size() == 3
                        && names.subList(0, 2).equals(List.of("each", "value"))
                        && resource.body()
                                        .attribute("for_each")
                                        .map(Attribute::value)
                                        .orElse(null)
                                instanceof Expr.Reference all
                        && isInstance(all.names())
                        && isKeyed(all, in)
                ? reference(joined(all.names(), List.of(names.getLast())), in)
                : Optional.empty();
    }

    /** All that a value may be, besides nothing; empty where it may be something else. */
    private Optional<Set<Named>> named(Expr value, ModuleCall in, List<String> below) {
        if (++steps > MOST_STEPS) {
            return Optional.empty();
        }
        return switch (value) {
            // A number may be that of an account.
            case Expr.Scalar scalar -> scalar.text().equals("null") ? Optional.of(Set.of()) : Optional.empty();
            case Expr.Text text
            when text.parts().size() == 1 && text.parts().getFirst() instanceof Expr.Part.Hole(var inside) ->
                named(inside, in, below);
            case Expr.Text text -> text.literal().filter(String::isEmpty).map(nothing -> Set.of());
            case Expr.Reference reference ->
                isKeyed(reference, in) ? Optional.empty() : reference(joined(reference.names(), below), in);
            // Where one item is not known yet, providers hide the written ones beside it as well.
            case Expr.ListOf list -> all(list.items(), in, below);
            case Expr.ObjectOf object ->
                below.isEmpty() || !object.isPlain()
                        ? Optional.empty()
                        : object.value(below.getFirst()).flatMap(one -> named(one, in, below.subList(1, below.size())));
            case Expr.Call call -> call(call, in, below);
            case Expr.For loop -> Optional.empty();
            case Expr.Compound compound -> compound(compound, in, below);
        };
    }

    private Optional<Set<Named>> compound(Expr.Compound value, ModuleCall in, List<String> below) {
        return switch (value) {
            case Expr.Parentheses group -> named(group.value(), in, below);
            case Expr.Conditional choice -> all(List.of(choice.ifTrue(), choice.ifFalse()), in, below);
            case Expr.Member member -> named(member.target(), in, joined(List.of(member.name()), below));
            case Expr.Step step -> instances(step, in, below);
            case Expr.Compound operation -> Optional.empty();
        };
    }

    private Optional<Set<Named>> call(Expr.Call call, ModuleCall in, List<String> below) {
        List<Expr> arguments = call.arguments();
        boolean two = arguments.size() == 2 && !call.spread();
        if (call.name().equals("element") && two) {
            return all(arguments.subList(0, 1), in, below);
        }
        if (call.name().equals("join") && two) {
            // Two names make a third.
            return isOneAtMost(arguments.getLast(), in) ? all(arguments.subList(1, 2), in, below) : Optional.empty();
        }
        if (call.name().equals("try")
                && two
                && named(arguments.getLast(), in, below).equals(Optional.of(Set.of()))) {
            // Nothing stands in for what is not there; which one it is stays as sure as it was.
            return named(arguments.getFirst(), in, below);
        }
        return PASSING.contains(call.name()) ? all(arguments, in, below) : Optional.empty();
    }

    /** As {@code aws_iam_policy.app[*].arn} of a policy that is there or not. */
    private boolean isOneAtMost(Expr list, ModuleCall in) {
        return list instanceof Expr.Compound attribute
                && attribute.inside().getFirst() instanceof Expr.Splat splat
                && splat.target() instanceof Expr.Reference(int line, List<String> names)
                && isInstance(names)
                && !names.getFirst().equals("module")
                && Set.of(Times.ONCE, Times.AT_MOST_ONCE).contains(repetitions.of(in, names));
    }

    /** Behind a thing that is there once an index reads an attribute, and below an attribute there may be anything. */
    private Optional<Set<Named>> instances(Expr.Compound value, ModuleCall in, List<String> below) {
        if (!(value.inside().getFirst() instanceof Expr.Reference(int line, List<String> names))
                || !isInstance(names)) {
            return Optional.empty();
        }
        boolean index = value instanceof Expr.Index;
        if (repetitions.of(in, names) == (index ? Times.ONCE : Times.KEYED)) {
            return Optional.empty();
        }
        Optional<Set<Named>> found = reference(joined(names, below), in);
        return index && isSteady(value.inside().getLast()) ? found : found.map(BareNames::amongOthers);
    }

    private static boolean isInstance(List<String> names) {
        return names.size() == 2 && !Set.of("local", "var").contains(names.getFirst());
    }

    /** Behind {@code for_each} a name picks an instance, and is no attribute and no output. */
    private boolean isKeyed(Expr.Reference reference, ModuleCall in) {
        List<String> names = reference.names();
        return names.size() >= 2 && repetitions.of(in, names.subList(0, 2)) == Times.KEYED;
    }

    /** Whether an index is known before the apply, whatever else is. */
    private static boolean isSteady(Expr index) {
        return index instanceof Expr.Scalar
                || index.literal().isPresent()
                || (index instanceof Expr.Reference reference && STEADY.contains(reference.names()));
    }

    private Optional<Set<Named>> all(Collection<Expr> values, ModuleCall in, List<String> below) {
        Set<Named> found = new HashSet<>();
        for (Expr value : values) {
            Optional<Set<Named>> one = named(value, in, below);
            if (one.isEmpty()) {
                return one;
            }
            found.addAll(one.get());
        }
        return Optional.of(amongOthers(found));
    }

    private static Set<Named> amongOthers(Set<Named> names) {
        return names.stream().map(Named::amongOthers).collect(Collectors.toSet());
    }

    /** What is given as null may become a default: that of the variable, or one in its type. */
    private Optional<Set<Named>> variable(String name, ModuleCall in, List<String> below) {
        if (!below.isEmpty()
                && in.written("variable", name, "type")
                        .filter(type -> hasDefault(field(type, below.getFirst())))
                        .isPresent()) {
            return Optional.empty();
        }
        boolean nullBecomesSomething = in.written("variable", name, "nullable").isPresent()
                && in.written("variable", name, "default")
                        .filter(value -> named(value, in, below).isEmpty())
                        .isPresent();
        return tree.definitions()
                .variable(in, name)
                .filter(it -> it.call().isPresent() && !nullBecomesSomething)
                .flatMap(it -> named(it.value(), it.module(), below));
    }

    /** The type of one field of an object; the whole type where it is none that can be told. */
    private static Expr field(Expr type, String name) {
        return type instanceof Expr.Call object
                        && object.name().equals("object")
                        && object.arguments().size() == 1
                        && object.arguments().getFirst() instanceof Expr.ObjectOf fields
                ? fields.value(name).orElse(type)
                : type;
    }

    /** The JSON form writes a type as a text. */
    private static boolean hasDefault(Expr type) {
        return (type instanceof Expr.Call call
                        && call.name().equals("optional")
                        && call.arguments().size() > 1)
                || type.literal().filter(text -> text.contains("optional")).isPresent()
                || type.children().stream().anyMatch(BareNames::hasDefault);
    }

    private Optional<Set<Named>> reference(List<String> names, ModuleCall in) {
        if (names.size() < 2 || NO_RESOURCES.contains(names.getFirst())) {
            return Optional.empty();
        }
        String name = names.get(1);
        List<String> below = names.subList(2, names.size());
        return switch (names.getFirst()) {
            case "local" -> tree.definitions().local(in, name).flatMap(one -> named(one.value(), in, below));
            case "var" -> variable(name, in, below);
            case "module" ->
                below.isEmpty()
                        ? Optional.empty()
                        : tree.called(in, name)
                                .flatMap(called -> tree.definitions().output(called, below.getFirst()))
                                .flatMap(it -> named(it.value(), it.module(), below.subList(1, below.size())));
            default ->
                below.size() == 1
                        ? Optional.of(
                                Set.of(new Named(in.path() + names.getFirst() + "." + name, below.getFirst(), true)))
                        : Optional.empty();
        };
    }

    private static List<String> joined(List<String> first, List<String> then) {
        List<String> all = new ArrayList<>(first);
        all.addAll(then);
        return all;
    }
}
