package dev.holdpoint.core.scan;

import static dev.holdpoint.core.scan.SymbolicValue.opaque;

import dev.holdpoint.core.scan.SymbolicEvaluator.Scope;
import dev.holdpoint.core.scan.SymbolicEvaluator.Step;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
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
        /** The blocks that move or import it, and all its arguments except for {@link AssignedAttributes}. */
        RESOURCE,
        /** The same without its size. Constants count by their values, and not by how they are written. */
        VALUE;

        boolean followsResources() {
            return this == RESOURCE || this == VALUE;
        }
    }

    private final Declarations declared;
    private final Declarations base;
    private final Precision precision;
    private final SymbolicEvaluator evaluator;
    private final Renames renames;
    private final UnreadModules.Outputs unread;
    private final Map<String, SymbolicValue> known = new HashMap<>();
    private final Set<String> resolving = new HashSet<>();

    /** @param base the configuration before the change */
    SymbolicReferences(Declarations declared, Declarations base, Precision precision) {
        this(
                declared,
                base,
                precision,
                UnreadModules.outputs(
                        declared.tree(),
                        outputs -> new SymbolicReferences(declared, base, precision, outputs).evaluator()));
    }

    private SymbolicReferences(
            Declarations declared, Declarations base, Precision precision, UnreadModules.Outputs unread) {
        this.unread = unread;
        this.renames = new Renames(base, declared);
        this.declared = declared;
        this.base = base;
        this.precision = precision;
        this.evaluator = new SymbolicEvaluator(
                declared.tree(),
                this,
                precision == Precision.VALUE ? Optional.of(new ConstantFolding(declared.tree())) : Optional.empty());
    }

    SymbolicEvaluator evaluator() {
        return evaluator;
    }

    Renames renames() {
        return renames;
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
                        () -> declared.tree()
                                .definitions()
                                .local(module, name)
                                .map(evaluator::of)
                                .orElseGet(() -> opaque("local." + name)));
            case "module" ->
                declared.tree()
                        .called(module, name)
                        .map(called -> outputs(called, path))
                        .orElseGet(() -> unread(name, module));
            case "path" ->
                opaque("path." + name + " " + module.folder())
                        .matching(PathPattern.literal(
                                name.equals("module")
                                        ? TerragruntUnit.relative(
                                                declared.tree().root(), module.folder())
                                        : "."));
            case "data", "ephemeral", "resource" -> object(root + "." + name + "." + name(path), module, path);
            default -> object("resource." + root + "." + name, module, path);
        };
    }

    private SymbolicValue unread(String name, ModuleCall module) {
        return once(
                module.path() + "module." + name,
                () -> declared.block(module, "module." + name)
                        .map(call -> opaque("module." + name, unread.of(evaluator, call, module)))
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
        Set<String> converting =
                body.attribute("nullable").isPresent() ? Set.of("type", "nullable", "default") : Set.of("type");
        return given(name, module)
                .orElseGet(() -> opaque("unset"))
                .through(arguments(body, converting, module).digest() + sensitivity(declaration.get(), module));
    }

    /** Changes with how a variable or output is masked. A new {@code sensitive = true} only masks more, and does not count. */
    String sensitivity(Block block, ModuleCall module) {
        boolean marked = block.body()
                .attribute("sensitive")
                .filter(it -> it.value() instanceof Expr.Scalar scalar
                        && scalar.text().equals("true"))
                .isPresent();
        Block compared = base.same(module)
                .flatMap(call -> base.block(call, Declarations.address(block)))
                .filter(old -> marked)
                .orElse(block);
        return arguments(compared.body(), Set.of("sensitive"), module).digest()
                + arguments(block.body(), Set.of("ephemeral"), module).digest();
    }

    private Optional<SymbolicValue> given(String name, ModuleCall module) {
        return module.caller().isEmpty()
                        && declared.tree().variables().secrets().contains(name)
                ? Optional.of(SymbolicValue.secret(name))
                : declared.tree().definitions().variable(module, name).map(evaluator::of);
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
                () -> declared.tree()
                        .definitions()
                        .output(called, name)
                        .map(evaluator::of)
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
        SymbolicValue counted = precision.followsResources()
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
                                        evaluator.body(block, module).attributes(),
                                        block.body().blocks().stream()
                                                .filter(it -> !META_BLOCKS.contains(it.type()))
                                                .toList()),
                                evaluator.inside(block, module))
                        .through(declared.tree().chart(block, module)));
    }

    /** @param name empty for all attributes */
    private SymbolicValue attribute(Block block, ModuleCall module, String name) {
        SymbolicValue value;
        if (!block.type().equals("resource") || ExternalPrograms.starts(block)) {
            value = opaque("." + name, result(block, module));
        } else if (precision.followsResources()) {
            value = managed(block, module, name)
                    .through(origin(block, module, name).digest());
        } else {
            value = managed(block, module, name);
        }
        if (block.label(0).equals("archive_file") && name.equals("output_path")) {
            return value.matching(configured(block, module).member(name).pattern());
        }
        // Labels count for a whole resource only where its own arguments do.
        boolean followed =
                precision.followsResources() || !name.isEmpty() || !block.type().equals("resource");
        return followed && ProviderLabels.flowInto(block, name) ? value.through(labels(block, module)) : value;
    }

    /** All that decides which resource a block manages, and what its provider computes for an attribute. */
    private SymbolicValue origin(Block block, ModuleCall module, String name) {
        List<SymbolicValue> inputs = new ArrayList<>();
        inputs.add(AssignedAttributes.arguments(declared.source(block, module), block, name, configured(block, module))
                .or(() -> precision == Precision.VALUE
                        ? AssignedAttributes.withoutSize(
                                declared.source(block, module), block, name, configured(block, module))
                        : Optional.empty())
                .orElseGet(() -> result(block, module)));
        declared.concerning(block, module)
                .filter(it -> it.block().type().equals("import"))
                .forEach(it -> inputs.add(
                        evaluator.block("import", it.block().body(), evaluator.inside(it.block(), it.module()))));
        return opaque(
                declared.relocations(block, module) + declared.ignoredChanges(block) + declared.provider(block, module),
                inputs);
    }

    private String labels(Block block, ModuleCall module) {
        ProviderBindings.Binding binding = declared.binding(block, module);
        ModuleCall owner = binding.module();
        return declared.block(owner, "provider." + binding.name())
                .map(provider -> evaluator
                        .block(
                                "",
                                ProviderLabels.of(provider, declared.source(owner, provider.label(0))),
                                evaluator.inside(provider, owner))
                        .digest())
                .orElse("");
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
                    .map(path -> configured(block, module).member(path.name()).pattern())
                    .map(path ->
                            declared.tree().digest(path.contains(declared.tree().root()), true))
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
        String former = renames.formerAddress(module, Declarations.address(block));
        String address = module.path() + former;
        if (block.label(0).equals("terraform_data") && (name.equals("input") || name.equals("output"))) {
            return configured.member("input");
        }
        SymbolicValue written = opaque(address, configured.member(name), block(configured, "dynamic " + name));
        if (!configured.isSecret() || (!name.isEmpty() && written.isSecret())) {
            return name.isEmpty() ? opaque(address) : written;
        }
        // A change could set a computed attribute to null, so only the base decides what is an argument.
        if ((precision == Precision.MARKS && !name.isEmpty()) || base.hasArgument(module, former, name)) {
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
