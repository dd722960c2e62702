package dev.holdpoint.review.derive;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.verdict.input.ChangeBackground;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.ports.state.StateHead;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All inputs of a verdict and a review. Controller, attestor and apply pod each gather them independently; the same
 * evidence gives the same bytes.
 *
 * @param change what was asked
 * @param settings in force
 * @param lifts of guards, those that count
 * @param disposable the last day on which the stack counts as disposable, while it does
 * @param standing the auto-approval rules of the policies in force
 * @param remarks about the roster under which the plan was made
 * @param planJson {@code show -json} of the plan file, made by the deriver's own render run
 * @param planFile the stored plan ({@code PlanBundle}), opened strictly for what the JSON does not tell (lineage,
 *     serial)
 * @param state bytes of the registered state; empty when the stack has none yet
 * @param established whether the stack's state ever held a managed resource
 * @param source what Git has for the engine to load
 * @param quiet what changed in the configuration and shows in no plan; empty where the one before cannot be read
 * @param scan what the static scan of the tree found
 * @param tree of the stack with the change
 * @param baseTree of the stack before the change; empty if it cannot be read
 */
public record Evidence(
        ChangeFacts change,
        SettingsInForce settings,
        GuardLifts lifts,
        ChangeBackground background,
        Optional<LocalDate> disposable,
        AutoApprovalRules standing,
        List<String> remarks,
        byte[] planJson,
        byte[] planFile,
        Optional<byte[]> state,
        boolean established,
        StackSource source,
        Optional<List<QuietChange>> quiet,
        List<ScanFinding> scan,
        Tree tree,
        Optional<Tree> baseTree) {
    public Evidence {
        remarks = List.copyOf(remarks);
        scan = List.copyOf(scan);
    }

    /** For a stack that observes: the same on the state that its run read from the team's backend, with a remark that says so. */
    Evidence observing(StateBackend backend, Optional<byte[]> read) {
        String address = "`" + backend.address().replace('`', '\'') + "`";
        List<String> all = new ArrayList<>(remarks);
        all.addFirst(read.flatMap(StateHead::read)
                .map(head -> "Planned against serial " + head.serial() + " of the state in " + address)
                .orElse("The run found no state in " + address
                        + ". If this stack has resources, correct its `observe`"));
        return new Evidence(
                change,
                settings,
                lifts,
                background,
                disposable,
                standing,
                all,
                planJson,
                planFile,
                read,
                false,
                source,
                quiet,
                scan,
                tree,
                baseTree);
    }
}
