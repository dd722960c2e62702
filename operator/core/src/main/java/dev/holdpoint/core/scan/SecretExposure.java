package dev.holdpoint.core.scan;

import static dev.holdpoint.core.scan.SymbolicValue.opaque;

import dev.holdpoint.core.scan.SymbolicEvaluator.Scope;
import dev.holdpoint.core.scan.SymbolicReferences.Precision;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The places of one configuration that receive secrets or could send them elsewhere. */
final class SecretExposure {
    /** Arguments that may tell a provider where to send a resource's other arguments, as Helm's repository does during the plan. */
    private static final Pattern DESTINATION =
            Pattern.compile("(.*_)?(url|uri|host|hostname|endpoint|address|server|repository|registry|chart)");

    enum Kind {
        /** A provider block. It has the secret environment, and decides where requests go. */
        PROVIDER,
        /** An external program, provisioner or action. It has the secret environment. */
        PROGRAM,
        /** A data source or ephemeral resource that takes a secret. It sends its request during the plan. */
        READ,
        /** The arguments of a resource. */
        RESOURCE,
        /** Any other expressions. */
        EXPRESSION
    }

    /** A block, or a part of it, with what flows into it. */
    record Site(Kind kind, ModuleCall module, Block block, SymbolicValue value) {}

    private final Declarations declared;
    private final SymbolicReferences narrow;
    private final SymbolicReferences wide;
    private final Map<String, Site> sites = new LinkedHashMap<>();

    private SecretExposure(Declarations declared, Declarations base) {
        this.declared = declared;
        this.narrow = new SymbolicReferences(declared, base, Precision.ARGUMENT);
        this.wide = new SymbolicReferences(declared, base, Precision.RESOURCE);
    }

    /**
     * All sites, by a key that is the same in another version of the configuration.
     *
     * @throws Undecidable if the configuration cannot be followed
     */
    static Map<String, Site> of(Declarations declared, Declarations base) {
        SecretExposure exposure = new SecretExposure(declared, base);
        for (ModuleCall module : declared.tree().calls()) {
            declared.blocks(module)
                    .forEach((address, block) -> exposure.add(
                            module.path() + exposure.narrow.renames().formerAddress(module, address), block, module));
        }
        return exposure.sites;
    }

    private void add(String key, Block block, ModuleCall module) {
        switch (block.type()) {
            case "provider" ->
                put(
                        key,
                        Kind.PROVIDER,
                        block,
                        module,
                        whole(wide, block, module).through(declared.source(module, block.label(0))));
            case "locals" -> {
                for (Attribute local : block.body().attributes()) {
                    SymbolicValue value = narrow.evaluator().of(local.value(), Scope.of(module));
                    put(
                            module.path() + "local." + local.name(),
                            Kind.EXPRESSION,
                            block,
                            module,
                            SymbolicValue.object(Map.of(local.name(), value)));
                }
            }
            case "resource", "data", "ephemeral" -> object(key, block, module);
            case "action" -> program(key, block, module, whole(wide, block, module));
            case "removed" -> {
                put(key, Kind.EXPRESSION, block, module, whole(narrow, block, module));
                if (!ConfigurationFile.inside(block.body(), Provisioners::runs).isEmpty()) {
                    program(key, block, module, whole(wide, block, module));
                }
            }
            case "output" ->
                put(
                        key,
                        Kind.EXPRESSION,
                        block,
                        module,
                        whole(narrow, block, module).through(narrow.sensitivity(block, module)));
            default -> put(key, Kind.EXPRESSION, block, module, whole(narrow, block, module));
        }
    }

    private void object(String key, Block block, ModuleCall module) {
        SymbolicValue configured = narrow.configured(block, module);
        String provider = declared.provider(block, module);
        if (ExternalPrograms.starts(block)) {
            program(key, block, module, wide.configured(block, module).through(provider));
        } else if (block.type().equals("resource")) {
            put(
                    key,
                    Kind.RESOURCE,
                    block,
                    module,
                    configured.through(provider + declared.ignoredChanges(block) + destinations(configured)));
        } else if (configured.isSecret()) {
            put(key, Kind.READ, block, module, wide.configured(block, module).through(provider));
        }
        put(
                key + " lifecycle",
                Kind.EXPRESSION,
                block,
                module,
                meta(narrow, block, module, block.body().blocks("lifecycle")));
        List<Block> programs = ConfigurationFile.inside(block.body(), Provisioners::runs);
        if (!programs.isEmpty()) {
            program(
                    key + " provisioners",
                    block,
                    module,
                    opaque("provisioners", meta(wide, block, module, programs), wide.repetition(block, module)));
        }
    }

    private static String destinations(SymbolicValue configured) {
        Map<String, SymbolicValue> found = new TreeMap<>(configured.members());
        found.keySet().removeIf(name -> !DESTINATION.matcher(name).matches());
        return SymbolicValue.object(found).digest();
    }

    /** A program may read any file of the tree, and the plan of an archive may overwrite one. */
    private void program(String key, Block block, ModuleCall module, SymbolicValue value) {
        List<SymbolicValue> inputs =
                new ArrayList<>(List.of(value, opaque(declared.tree().assets().hex())));
        for (ModuleCall any : declared.tree().calls()) {
            any.body().blocks("data").stream()
                    .filter(data -> data.label(0).equals("archive_file"))
                    .forEach(archive -> inputs.add(wide.configured(archive, any)));
        }
        for (ModuleCall call = module;
                call.caller().isPresent();
                call = call.caller().get()) {
            inputs.add(wide.repetition(call.call().orElseThrow(), call.caller().get()));
        }
        put(key + " program", Kind.PROGRAM, block, module, opaque("program", inputs));
    }

    private static SymbolicValue whole(SymbolicReferences references, Block block, ModuleCall module) {
        SymbolicEvaluator evaluator = references.evaluator();
        return evaluator.block(block.type(), block.body(), evaluator.inside(block, module));
    }

    private static SymbolicValue meta(
            SymbolicReferences references, Block block, ModuleCall module, List<Block> nested) {
        SymbolicEvaluator evaluator = references.evaluator();
        Scope scope = new Scope(module, evaluator.inside(block, module).iterators(), Optional.of(block));
        return evaluator.block(block.type(), new Body(List.of(), nested), scope);
    }

    private void put(String key, Kind kind, Block block, ModuleCall module, SymbolicValue value) {
        sites.put(key, new Site(kind, module, block, value));
    }
}
