package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Finds the arguments of a configuration that depend on a secret, through variables, locals, modules and other resources. */
public final class SecretFlow {
    private static final int MAX_DEPTH = 150;
    private static final int MAX_STEPS = 2_000_000;

    /** Data sources that repeat a secret as it is, so that a search masks it and the rest stays readable. */
    private static final Set<String> COPIES_TEXT = Set.of("aws_iam_policy_document", "google_iam_policy");

    private final LoadedTree tree;
    private final Function<String, Sensitivity> marks;
    private final Map<String, Declared> blocks = new HashMap<>();
    private final Map<String, Sensitivity> known = new HashMap<>();
    private int depth;
    private int steps;

    private record Declared(Block block, ModuleCall module) {}

    /** @param marks by the address of a resource or data source, without instance keys: the attributes that the engine marks */
    public SecretFlow(Tree files, Loading how, Function<String, Sensitivity> marks) {
        this.tree = new LoadedTree(files, how);
        this.marks = marks;
        for (ModuleCall module : tree.calls()) {
            module.body()
                    .blocks()
                    .forEach(block -> blocks.put(
                            module.path() + Declarations.address(block).replaceFirst("^resource\\.", ""),
                            new Declared(block, module)));
        }
    }

    /** The arguments of the resource, data source or output at an address without instance keys. */
    private Sensitivity arguments(String address) {
        return once(
                address,
                () -> Optional.ofNullable(blocks.get(address))
                        .map(it -> in(it.module()).arguments(it.block()))
                        .orElse(Sensitivity.NONE));
    }

    private SecretExpressions in(ModuleCall module) {
        return new SecretExpressions(this, module, Map.of());
    }

    /** A value that is too hard to follow is masked. */
    Sensitivity limited(Supplier<Sensitivity> evaluation) {
        if (depth >= MAX_DEPTH || steps >= MAX_STEPS) {
            return Sensitivity.ESCAPED;
        }
        steps++;
        depth++;
        Sensitivity result = evaluation.get();
        depth--;
        return result;
    }

    private Sensitivity once(String key, Supplier<Sensitivity> evaluation) {
        // The engine refuses a cycle, so the first entry only ends the recursion.
        if (known.putIfAbsent(key, Sensitivity.NONE) == null) {
            known.put(key, evaluation.get());
        }
        return known.get(key);
    }

    /** Resolves the start of a traversal, and removes the steps that it used. */
    Sensitivity resolve(String root, Deque<Expr.Step> path, ModuleCall module) {
        String name = name(path.pollFirst()).orElse("");
        return switch (root) {
            case "var" -> once(module.path() + "var." + name, () -> variable(name, module));
            case "local" ->
                once(
                        module.path() + "local." + name,
                        () -> defined(tree.definitions().local(module, name)));
            case "module" ->
                tree.called(module, name).map(called -> outputs(called, path)).orElse(Sensitivity.NONE);
            case "data", "ephemeral" ->
                object(module.path() + root + "." + name + "."
                        + name(path.pollFirst()).orElse(""));
            case "resource" ->
                object(module.path() + name + "." + name(path.pollFirst()).orElse(""));
            default -> object(module.path() + root + "." + name);
        };
    }

    private static Optional<String> name(Expr.Step step) {
        return step instanceof Expr.Member member
                ? Optional.of(member.name())
                : step instanceof Expr.Index index ? index.key().literal() : Optional.empty();
    }

    private Sensitivity defined(Optional<Definitions.Definition> definition) {
        return definition
                .map(it -> it.call()
                        .map(call -> in(it.module()).inside(call, "each"))
                        .orElseGet(() -> in(it.module()))
                        .of(it.value()))
                .orElse(Sensitivity.NONE);
    }

    private Sensitivity variable(String name, ModuleCall module) {
        return module.caller().isEmpty() && tree.variables().secrets().contains(name)
                ? Sensitivity.MARKED
                : declared(module, "variable", name, defined(tree.definitions().variable(module, name)));
    }

    /** A module's optional password is no secret while nobody sets it. */
    private Sensitivity declared(ModuleCall module, String type, String name, Sensitivity value) {
        boolean unset = type.equals("variable")
                && module.caller().isPresent()
                && module.argument(name).isEmpty();
        return !unset
                        && module.written(type, name, "sensitive")
                                .filter(it -> !(it instanceof Expr.Scalar flag
                                        && flag.text().equals("false")))
                                .isPresent()
                ? value.or(Sensitivity.MARKED)
                : value;
    }

    /** Two modules may use each other's outputs, so only the one that is selected is followed. */
    private Sensitivity outputs(ModuleCall called, Deque<Expr.Step> path) {
        boolean repeated = isRepeated(called.call().orElseThrow());
        Optional<String> selected = path.stream()
                .skip(repeated ? 1 : 0)
                .findFirst()
                .flatMap(SecretFlow::name)
                .filter(name -> blocks.containsKey(called.path() + "output." + name));
        Map<String, Sensitivity> outputs = new HashMap<>();
        called.body().blocks("output").stream()
                .map(it -> it.label(0))
                .filter(name -> selected.map(name::equals).orElse(true))
                .forEach(name -> outputs.put(
                        name,
                        declared(
                                called,
                                "output",
                                name,
                                arguments(called.path() + "output." + name).member("value"))));
        return repeated ? Sensitivity.list(Sensitivity.object(outputs)) : Sensitivity.object(outputs);
    }

    private Sensitivity object(String address) {
        return !blocks.containsKey(address)
                ? Sensitivity.NONE
                : once(address + " attributes", () -> {
                    Block block = blocks.get(address).block();
                    Sensitivity all = marks.apply(address).or(attributes(address));
                    return isRepeated(block) ? Sensitivity.list(all) : all;
                });
    }

    /** The arguments, and the attributes that a provider computes from them without marking them. */
    public Sensitivity attributes(String address) {
        Sensitivity arguments = arguments(address);
        return Optional.ofNullable(blocks.get(address))
                .map(Declared::block)
                .map(block -> switch (block.type()) {
                    case "ephemeral" -> Sensitivity.MARKED;
                    case "data" ->
                        Sensitivity.list(
                                COPIES_TEXT.contains(block.label(0))
                                        ? arguments.flat().with(Sensitivity.Trace.UNMARKED)
                                        : arguments.flat().escaped());
                    default -> computed(block.label(0), arguments);
                })
                .map(arguments::or)
                .orElse(arguments);
    }

    private static Sensitivity computed(String type, Sensitivity arguments) {
        if (type.startsWith("random_")) {
            // Keepers decide when a value is generated, and are no part of it.
            return Sensitivity.list(arguments.without("keepers").flat().escaped());
        }
        return Sensitivity.object(
                type.equals("terraform_data")
                        ? Map.of("output", arguments.member("input").escaped())
                        : Map.of("tags_all", arguments.member("tags").escaped()));
    }

    private static boolean isRepeated(Block block) {
        return block.body()
                .attribute("count")
                .or(() -> block.body().attribute("for_each"))
                .isPresent();
    }
}
