package dev.holdpoint.core.scan;

import static dev.holdpoint.core.scan.SymbolicValue.opaque;

import dev.holdpoint.core.scan.SymbolicEvaluator.Scope;
import dev.holdpoint.core.scan.SymbolicEvaluator.Step;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Resolves references to variables, locals, module outputs, data sources and resources to {@link SymbolicValue}s. */
final class SymbolicReferences {
    /** Nested blocks that may refer to {@code self}, and that set no attribute of their resource. */
    static final Set<String> META_BLOCKS = Set.of("lifecycle", "provisioner", "connection");

    /** Computed attributes that identify a resource. Any other one may contain a secret that the resource takes. */
    private static final Pattern IDENTIFIER = Pattern.compile(
            "(.*_)?(id|arn|name|identifier|address|endpoint|host|hostname|fqdn|ip|port|region|zone|self_link)");

    /** How much of a resource counts as flowing into its computed attributes. */
    enum Precision {
        /** Not even its secrets: the engine marks only the arguments that take one. */
        MARKS,
        /** Nothing: they come from the state, so a database can be resized although its address is in a connection string. */
        ARGUMENT,
        /** All its arguments, and the blocks that move or import it. */
        RESOURCE
    }

    private final Declarations declared;
    private final Declarations base;
    private final Precision precision;
    private final SymbolicEvaluator evaluator;
    private final Map<String, SymbolicValue> known = new HashMap<>();
    private final Set<String> resolving = new HashSet<>();

    /** @param base the configuration before the change */
    SymbolicReferences(Declarations declared, Declarations base, Precision precision) {
        this.declared = declared;
        this.base = base;
        this.precision = precision;
        this.evaluator = new SymbolicEvaluator(declared.tree(), this);
    }

    SymbolicEvaluator evaluator() {
        return evaluator;
    }

    /** Resolves the start of a traversal, and removes the steps that it used. */
    SymbolicValue resolve(Deque<Step> path, Scope scope) {
        String root = name(path);
        ModuleCall module = scope.module();
        if (scope.iterators().containsKey(root)) {
            return scope.iterators().get(root);
        }
        if (root.equals("self") && scope.self().isPresent()) {
            return attribute(scope.self().get(), module, name(path));
        }
        String name = name(path);
        return switch (root) {
            case "var" -> once(module.path() + "var." + name, () -> variable(name, module));
            case "local" ->
                once(
                        module.path() + "local." + name,
                        () -> declared.local(module, name)
                                .map(value -> evaluator.of(value, Scope.of(module)))
                                .orElseGet(() -> opaque("local." + name)));
            case "module" ->
                declared.tree()
                        .called(module, name)
                        .map(called -> outputs(called, path))
                        .orElseGet(() -> unread(name, module));
            case "path" -> opaque("path." + name + " " + module.folder());
            case "data", "ephemeral", "resource" -> object(root + "." + name + "." + name(path), module, path);
            default -> object("resource." + root + "." + name, module, path);
        };
    }

    /** The outputs of a module that is not in the tree may depend on all that its call passes. */
    private SymbolicValue unread(String name, ModuleCall module) {
        return once(
                module.path() + "module." + name,
                () -> declared.block(module, "module." + name)
                        .map(call -> opaque(
                                "module." + name,
                                evaluator.block("module", call.body(), evaluator.inside(call, module))))
                        .orElseGet(() -> opaque("module." + name)));
    }

    /** Takes the next step if it is a name. */
    private static String name(Deque<Step> path) {
        return path.isEmpty() || path.getFirst().key().isEmpty()
                ? ""
                : path.removeFirst().key().orElseThrow();
    }

    private SymbolicValue once(String key, Supplier<SymbolicValue> evaluation) {
        if (!known.containsKey(key)) {
            if (!resolving.add(key)) {
                throw new Undecidable(Place.quoted(key) + " depends on itself");
            }
            known.put(key, evaluation.get());
        }
        return known.get(key);
    }

    private SymbolicValue variable(String name, ModuleCall module) {
        Optional<Block> declaration = declared.block(module, "variable." + name);
        if (declaration.isEmpty()) {
            return opaque("var." + name);
        }
        Body body = declaration.get().body();
        Set<String> converting = body.attribute("nullable").isPresent()
                ? Set.of("type", "sensitive", "ephemeral", "nullable", "default")
                : Set.of("type", "sensitive", "ephemeral");
        return given(name, module)
                .or(() -> body.attribute("default").map(it -> evaluator.of(it.value(), Scope.of(module))))
                .orElseGet(() -> opaque("unset"))
                .through(arguments(body, converting, module).digest());
    }

    private Optional<SymbolicValue> given(String name, ModuleCall module) {
        if (module.caller().isPresent()) {
            Scope call = evaluator.inside(
                    module.call().orElseThrow(), module.caller().get());
            return module.argument(name).map(value -> evaluator.of(value, call));
        }
        return declared.tree().variables().secrets().contains(name)
                ? Optional.of(SymbolicValue.secret(name))
                : declared.tree().given(name).map(value -> evaluator.of(value, Scope.of(module)));
    }

    /** Some arguments of a block that are outside the scope of {@code each} and {@code count}. */
    SymbolicValue arguments(Body body, Set<String> names, ModuleCall module) {
        List<Attribute> some = body.attributes().stream()
                .filter(it -> names.contains(it.name()))
                .toList();
        return evaluator.block("", new Body(some, List.of()), Scope.of(module));
    }

    private SymbolicValue outputs(ModuleCall called, Deque<Step> path) {
        Block call = called.call().orElseThrow();
        Optional<Step> instance = instance(call, path);
        String name = member(call, instance, path);
        SymbolicValue value;
        if (declared.block(called, "output." + name).isEmpty()) {
            Map<String, SymbolicValue> all = new HashMap<>();
            called.body().blocks("output").forEach(it -> all.put(it.label(0), output(called, it.label(0))));
            value = isRepeated(call) || !name.isEmpty()
                    ? opaque("instances", SymbolicValue.object(all))
                    : SymbolicValue.object(all);
        } else {
            value = output(called, name);
        }
        return ofInstance(value, instance, call, called.caller().orElseThrow());
    }

    private SymbolicValue output(ModuleCall called, String name) {
        return once(
                called.path() + "output." + name,
                () -> declared.block(called, "output." + name)
                        .flatMap(output -> output.body().attribute("value"))
                        .map(value -> evaluator.of(value.value(), Scope.of(called)))
                        .orElseGet(() -> opaque("output." + name)));
    }

    private static boolean isRepeated(Block block) {
        return block.body().attribute("count").isPresent()
                || block.body().attribute("for_each").isPresent();
    }

    /** Takes the step that selects an instance. A splat is also allowed on a block that is not repeated. */
    private static Optional<Step> instance(Block block, Deque<Step> path) {
        boolean splat = !path.isEmpty()
                && path.getFirst().key().isEmpty()
                && path.getFirst().index().isEmpty();
        return isRepeated(block) || splat ? Optional.ofNullable(path.pollFirst()) : Optional.empty();
    }

    /** Takes the name of an attribute or output. A splat wraps the whole map of a for_each, so the name after it is an instance key. */
    private static String member(Block block, Optional<Step> instance, Deque<Step> path) {
        boolean splat = instance.filter(
                        step -> step.key().isEmpty() && step.index().isEmpty())
                .isPresent();
        return splat && block.body().attribute("for_each").isPresent() ? "" : name(path);
    }

    private SymbolicValue ofInstance(SymbolicValue value, Optional<Step> instance, Block block, ModuleCall module) {
        SymbolicValue counted = precision == Precision.RESOURCE
                ? value.through(repetition(block, module).digest())
                : value;
        return instance.map(step -> step.key().isPresent()
                        ? counted.through(step.key().get())
                        : opaque("instance", counted, step.value()))
                .orElse(counted);
    }

    /** What decides how many instances a block has. */
    SymbolicValue repetition(Block block, ModuleCall module) {
        SymbolicValue repetition = arguments(block.body(), Set.of("count", "for_each"), module);
        for (Block lifecycle : block.body().blocks("lifecycle")) {
            // OpenTofu's switch for a single instance.
            if (lifecycle.body().attribute("enabled").isPresent()) {
                repetition = repetition.through(
                        arguments(lifecycle.body(), Set.of("enabled"), module).digest());
            }
        }
        return repetition;
    }

    private SymbolicValue object(String address, ModuleCall module, Deque<Step> path) {
        Optional<Block> block = declared.block(module, address);
        if (block.isEmpty()) {
            return opaque(address);
        }
        Optional<Step> instance = instance(block.get(), path);
        return ofInstance(
                attribute(block.get(), module, member(block.get(), instance, path)), instance, block.get(), module);
    }

    /** The arguments of a resource, data source or ephemeral resource. */
    SymbolicValue configured(Block block, ModuleCall module) {
        return once(
                module.path() + Declarations.address(block),
                () -> evaluator
                        .block(
                                block.type(),
                                new Body(
                                        block.body().attributes(),
                                        block.body().blocks().stream()
                                                .filter(it -> !META_BLOCKS.contains(it.type()))
                                                .toList()),
                                evaluator.inside(block, module))
                        .through(declared.tree().chart(block, module)));
    }

    /** @param name empty for all attributes */
    private SymbolicValue attribute(Block block, ModuleCall module, String name) {
        if (!block.type().equals("resource") || ExternalPrograms.starts(block)) {
            return opaque("." + name, result(block, module));
        }
        SymbolicValue value = managed(block, module, name);
        return precision == Precision.RESOURCE
                ? value.through(opaque(
                                declared.relocations(block, module) + declared.ignoredChanges(block),
                                result(block, module))
                        .digest())
                : value;
    }

    /** All that a provider or program computes a block's attributes from. */
    private SymbolicValue result(Block block, ModuleCall module) {
        return once(module.path() + Declarations.address(block) + " result", () -> {
            List<SymbolicValue> inputs = new ArrayList<>(List.of(configured(block, module)));
            if (ExternalPrograms.starts(block) && declared.tree().variables().secretEnvironment()) {
                inputs.add(SymbolicValue.secret("environment"));
            }
            block.body().attributes().stream()
                    .filter(attribute -> FileReads.reads(block, attribute))
                    .map(path -> declared.tree().file(path.value(), module).orElseGet(declared.tree()::everything))
                    .forEach(content -> inputs.add(opaque(content.hex())));
            if (ExternalPrograms.starts(block) || readsUnknownFiles(block)) {
                inputs.add(opaque(declared.tree().assets().hex()));
            }
            return opaque(declared.provider(block, module), inputs);
        });
    }

    /** Whether a data source is given a path that its provider may read, such as the pattern of {@code kubectl_path_documents}. */
    private static boolean readsUnknownFiles(Block block) {
        return !block.type().equals("resource")
                && block.body().attributes().stream()
                        .filter(attribute -> !FileReads.reads(block, attribute)
                                && !attribute.name().equals("output_path"))
                        .anyMatch(attribute -> isPath(attribute.value()));
    }

    private static boolean isPath(Expr expr) {
        return switch (expr) {
            case Expr.Reference reference -> reference.names().getFirst().equals("path");
            case Expr.Call call when FileFunctions.reads(call.name()) -> false;
            case Expr.Text text
            when !text.parts().isEmpty()
                    && text.parts().getFirst() instanceof Expr.Part.Chars(String start)
                    && SharedModules.isLocal(start.replace('*', '_')) -> true;
            case Expr other -> other.children().stream().anyMatch(SymbolicReferences::isPath);
        };
    }

    private SymbolicValue managed(Block block, ModuleCall module, String name) {
        SymbolicValue configured = configured(block, module);
        String address = module.path() + Declarations.address(block);
        if (block.label(0).equals("terraform_data") && (name.equals("input") || name.equals("output"))) {
            return configured.member("input");
        }
        SymbolicValue written = opaque(address, configured.member(name), block(configured, "dynamic " + name));
        if (!configured.isSecret() || (!name.isEmpty() && written.isSecret())) {
            return name.isEmpty() ? opaque(address) : written;
        }
        // A change could set a computed attribute to null, so only the base decides what is an argument.
        if ((precision == Precision.MARKS && !name.isEmpty()) || base.hasArgument(module, block, name)) {
            return written;
        }
        return IDENTIFIER.matcher(name).matches()
                ? opaque(address + "." + name)
                : SymbolicValue.secret(address + "." + name);
    }

    private static SymbolicValue block(SymbolicValue configured, String key) {
        return configured.members().getOrDefault(key, opaque("none"));
    }
}
