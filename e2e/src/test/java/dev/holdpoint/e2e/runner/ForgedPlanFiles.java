package dev.holdpoint.e2e.runner;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.StateFacts;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.Formats.PlanFileReading;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.scan.StaticScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the verdict has against a plan file: it is opened as one of our own runs', and compared with all that we know ourselves. */
public final class ForgedPlanFiles {
    private static final Set<String> RULES = Set.of("plan-forged", "provider-retargeted", "state-foreign");

    private ForgedPlanFiles() {}

    /**
     * As address and sentence.
     *
     * @param path of the stack in the repository
     * @param files of the repository
     * @param plan the plan file
     * @param rendered what {@code show -json} says of it
     * @param state the registered one; empty when there is none
     */
    public static List<String> in(
            EngineName engine,
            String path,
            Map<String, byte[]> files,
            byte[] plan,
            byte[] rendered,
            Optional<byte[]> state) {
        EngineFormats formats = new EngineFormats();
        StackSpec stack = new StackSpec();
        stack.path = path;
        stack.engine = new EngineSpec();
        stack.engine.name = engine;
        List<TreeEntry> entries = new ArrayList<>();
        files.forEach((name, content) -> entries.add(new TreeEntry(name, TreeEntry.REGULAR, content)));
        PlanFileReading opened = formats.planFile(plan, path);
        if (!(Tree.read(entries) instanceof Tree.Reading.Sound(var tree))
                || !(formats.plan(rendered) instanceof PlanReading.Sound(var seen))
                || !(opened instanceof PlanFileReading.Opened(var contents))) {
            throw new AssertionError("the plan cannot even be read: " + opened);
        }
        StateFacts registered = new StateFacts.None(false);
        if (state.isPresent() && formats.state(state.get()) instanceof StateReading.Sound(var read)) {
            registered = new StateFacts.At(read, true);
        }
        CheckInput judged = CheckInput.of(
                        seen, EffectivePolicies.of(Optional.of(stack), List.of(), Map.of(), CatalogFiles.load()))
                .on(registered, Optional.empty())
                .from(contents, Optional.of(StaticScan.source(tree, stack)));
        return Checks.judge(judged).findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE && RULES.contains(finding.rule()))
                .map(finding -> finding.address() + ": " + finding.saw())
                .toList();
    }
}
