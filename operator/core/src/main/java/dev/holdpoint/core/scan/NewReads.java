package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the edits with which a plan could show data that the baseline's plan does not read, or masks. */
public final class NewReads {
    /** Data sources that only compute, or read public catalogs or the run's own identity. */
    private static final Set<String> HARMLESS = Set.of(
            "aws_ami",
            "aws_availability_zones",
            "aws_caller_identity",
            "aws_iam_policy_document",
            "aws_partition",
            "aws_region",
            "aws_service_principal",
            "azurerm_client_config",
            "google_compute_zones",
            "google_iam_policy");

    /** Another role, program or file makes the same block read something else. A new module counts only by its contents. */
    private static final List<CapabilitySource> SOURCES = List.of(
            flow -> new NewReads(flow).all(),
            new BlockCapabilities(),
            new PathCapabilities(),
            new TerragruntCapabilities());

    private static final String RULE = "read";
    private static final String UNMASK = "nonsensitive";

    private final DataFlow flow;
    private final boolean templatesUnmask;
    private final List<Capability> found = new ArrayList<>();

    private NewReads(DataFlow flow) {
        this.flow = flow;
        this.templatesUnmask = flow.tree().contents().values().stream()
                .anyMatch(file -> new String(file, StandardCharsets.ISO_8859_1).contains(UNMASK));
    }

    /**
     * One sentence for each read that is new, or has new inputs.
     *
     * @param baseline empty if the stack has none, or if it cannot be read
     */
    public static List<String> between(Optional<Tree> baseline, Tree after, Loading how) {
        try {
            return Capabilities.compare(
                            baseline.map(tree -> Capabilities.load(tree, how)), Capabilities.load(after, how), SOURCES)
                    .stream()
                    .map(ScanFinding::saw)
                    .distinct()
                    .toList();
        } catch (Undecidable e) {
            return List.of("the scan cannot tell what the change reads: " + e.getMessage() + ".");
        }
    }

    private List<Capability> all() {

        for (ModuleCall module : flow.tree().calls()) {
            for (Block block : flow.declared().blocks(module).values()) {
                read(block, module);
                block.body().attributes().forEach(it -> unmasking(block, module, new Body(List.of(it), List.of())));
                block.body().blocks().forEach(it -> unmasking(block, module, new Body(List.of(), List.of(it))));
            }
        }
        return found;
    }

    private void read(Block block, ModuleCall module) {
        if (block.type().equals("import")) {
            add("the block", block, module, flow.whole(block, module));
        } else if (block.type().equals("ephemeral")
                || (block.type().equals("data") && !HARMLESS.contains(block.label(0)))) {
            add(
                    "the read",
                    block,
                    module,
                    flow.whole(block, module).through(flow.declared().provider(block, module)));
        }
    }

    private void unmasking(Block block, ModuleCall module, Body part) {
        Set<String> called = new HashSet<>();
        Expressions.calls(part, (call, hidden) -> called.add(call.name().replaceFirst("^core::", "")));
        if (called.contains(UNMASK)
                || called.contains("templatestring")
                || (templatesUnmask && called.contains("templatefile"))) {
            add(
                    called.contains(UNMASK)
                            ? "the call of nonsensitive() in"
                            : "a template that may call nonsensitive() in",
                    block,
                    module,
                    SymbolicValue.opaque(
                            UNMASK,
                            flow.evaluator().block(block.type(), part, flow.scope(block, module)),
                            flow.repetition(block, module)));
        }
    }

    private void add(String kind, Block block, ModuleCall module, SymbolicValue value) {
        found.add(flow.capability(RULE, kind, block, module, block.line(), value));
    }
}
