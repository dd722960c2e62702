package dev.holdpoint.core.scan;

import static dev.holdpoint.core.scan.SymbolicValue.opaque;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Capabilities that are blocks: providers, programs, network reads, remote states, and modules that were not read. */
final class BlockCapabilities implements CapabilitySource {

    static final String PROVIDER = "capability-provider";

    /** The value of a provider block that has the same effect as no block. */
    static final SymbolicValue DEFAULTS = opaque("provider defaults");

    private static final String PROGRAM = "capability-program";

    /** Data sources whose providers read files by these arguments. The scan does not check such paths. */
    private static final Map<String, Set<String>> READERS = Map.of(
            "template_file", Set.of("template", "filename"),
            "kubectl_path_documents", Set.of("pattern"),
            "kubectl_filename_list", Set.of("pattern"),
            "kustomization_build", Set.of("path"),
            "kustomization_overlay", Set.of("resources", "components", "crds"));

    @Override
    public List<Capability> of(DataFlow flow) {
        List<Capability> found = new ArrayList<>();
        for (ModuleCall module : flow.tree().calls()) {
            flow.declared().blocks(module).values().forEach(block -> new Site(flow, block, module, found).collect());
        }
        return found;
    }

    private record Site(DataFlow flow, Block block, ModuleCall module, List<Capability> found) {

        void collect() {
            switch (block.type()) {
                case "provider" -> provider();
                case "resource", "data", "ephemeral" -> object();
                case "action" -> add(PROGRAM, "the action", flow.files(withProvider()));
                case "module" -> {
                    if (flow.tree().called(module, block.label(0)).isEmpty()) {
                        add("capability-module", "the unread module", flow.whole(block, module));
                    }
                }
                default -> {}
            }
            provisioners();
        }

        private void provider() {
            String source = flow.declared().source(module, block.label(0));
            boolean secret = flow.evaluator()
                    .block("", ProviderLabels.of(block, source), flow.scope(block, module))
                    .isSecret();
            Block settings = secret ? block : ProviderLabels.without(block, source);
            // In a child module, even an empty block may replace the settings of the caller.
            boolean defaults = module.caller().isEmpty()
                    && settings.body().attributes().isEmpty()
                    && settings.body().blocks().isEmpty();
            SymbolicValue value = defaults
                    ? DEFAULTS
                    : flow.whole(withoutAlias(settings), module).through(source);
            Capability provider = flow.capability(
                    PROVIDER,
                    "the provider block",
                    block,
                    module,
                    block.line(),
                    ProviderSettings.readsFiles(block) ? flow.files(value) : value);
            // Any other new block takes over resources that had another configuration.
            found.add(flow.isNew(module) || hasAlias(block) ? provider.repeatable() : provider);
        }

        private static boolean hasAlias(Block provider) {
            return !SharedModules.literal(provider, "alias").isEmpty();
        }

        private static Block withoutAlias(Block provider) {
            return hasAlias(provider)
                    ? new Block(
                            provider.type(),
                            provider.labels(),
                            provider.body().without(Set.of("alias")),
                            provider.line())
                    : provider;
        }

        private void object() {
            if (ExternalPrograms.starts(block)) {
                add(PROGRAM, "the program", flow.files(withProvider()));
            } else if (NetworkReads.reads(block)) {
                add("capability-network-read", "the network read", withProvider());
            } else if (RemoteStates.reads(block)) {
                add("capability-remote-state", "the remote state", withProvider());
            } else if (block.label(0).startsWith("helm_")) {
                arguments("capability-network-read", "the chart download of", Set.of("repository", "chart"));
            } else if (block.type().equals("data")
                    && READERS.containsKey(block.label(0))
                    && !flow.reads().rendersPlainTemplate(block, module)) {
                arguments("capability-file-read", "the file read of", READERS.get(block.label(0)));
            }
        }

        private void arguments(String rule, String kind, Set<String> names) {
            List<Attribute> some = block.body().attributes().stream()
                    .filter(it -> names.contains(it.name()))
                    .toList();
            add(
                    rule,
                    kind,
                    opaque(
                            flow.declared().provider(block, module),
                            flow.evaluator().block("", new Body(some, List.of()), flow.scope(block, module)),
                            flow.repetition(block, module)));
        }

        private void provisioners() {
            List<Block> programs = ConfigurationFile.inside(block.body(), Provisioners::runs);
            if (!programs.isEmpty()) {
                SymbolicValue value = opaque(
                        "provisioners",
                        flow.evaluator().block(block.type(), new Body(List.of(), programs), flow.scope(block, module)),
                        flow.repetition(block, module));
                found.add(flow.capability(
                        PROGRAM,
                        "the provisioner of",
                        block,
                        module,
                        programs.getFirst().line(),
                        flow.files(value)));
            }
        }

        private SymbolicValue withProvider() {
            return flow.whole(block, module).through(flow.declared().provider(block, module));
        }

        private void add(String rule, String kind, SymbolicValue value) {
            found.add(flow.capability(rule, kind, block, module, block.line(), value));
        }
    }
}
