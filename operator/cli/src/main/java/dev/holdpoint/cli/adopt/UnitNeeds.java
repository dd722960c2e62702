package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import dev.holdpoint.review.scan.ToolVersions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Sets up the stack of a Terragrunt unit, and reports what the unit's own files need. */
final class UnitNeeds {
    /** The release that Holdpoint is tested with. */
    private static final String TESTED = "1.0.6";

    private static final String OLDEST = "0.79.0";

    private UnitNeeds() {}

    /**
     * Sets the fields without which the unit's inputs cannot be read.
     *
     * @param stacks the name of the stack in a folder
     */
    static void prepare(
            StackDraft draft, TerragruntUnit unit, ToolVersions pins, Function<String, Optional<String>> stacks) {

        draft.spec.terragrunt.version = pins.version(draft.spec.path, "terragrunt")
                .filter(pinned -> VersionRange.compare(pinned, OLDEST) >= 0)
                .orElseGet(() -> {
                    draft.notes.add("The repository pins no exact Terragrunt " + OLDEST
                            + " or later, so the stack uses " + TESTED + ".");
                    return TESTED;
                });
        draft.unitFiles.addAll(unit.files());
        draft.unitFiles.addAll(unit.varFiles());
        unit.binary()
                .map(name -> name.equals("tofu") ? EngineName.OpenTofu : EngineName.Terraform)
                .ifPresent(engine -> draft.deployment.engine = draft.deployment.engine.or(() -> Optional.of(engine)));
        if (unit.preventsDestroy()) {
            draft.guard = Optional.of(UnitGuard.of(draft.name));
            draft.notes.add(
                    "Terragrunt's prevent_destroy has no effect in Holdpoint. Only a signed DeletionGuard keeps that protection.");
        }
        Map<String, Boolean> readsOutputs = new TreeMap<>();
        unit.dependencyBlocks().forEach(one -> readsOutputs.merge(one.folder(), one.outputs(), Boolean::logicalOr));
        readsOutputs.forEach((folder, outputs) -> stacks.apply(folder)
                .ifPresent(stack -> draft.addUpstream(stack, outputs ? "terragrunt " + folder : null)));
    }

    static void report(StackDraft draft, TerragruntUnit unit) {
        draft.roles.addUnit(unit);
        unit.programs().forEach(program -> ProgramNeeds.report(draft, program));
    }
}
