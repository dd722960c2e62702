package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.scan.EditedBlocks;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The facts around a change that its plan does not show.
 *
 * @param change as namespace/name; empty without a cluster
 * @param scope that the change requests
 * @param edits is read only for a plan with many losses
 * @param liftedAddresses the addresses with an unexpired lift, even one that does not count for this change
 */
public record ChangeBackground(
        Optional<String> change,
        Requested requested,
        PlanScope scope,
        boolean editsFiles,
        Supplier<EditedBlocks> edits,
        Set<String> liftedAddresses,
        EarlierOrders orders) {
    public static final ChangeBackground NONE = offline(() -> EditedBlocks.NONE);

    public static ChangeBackground offline(Supplier<EditedBlocks> edits) {
        return new ChangeBackground(
                Optional.empty(), Requested.PROPOSAL, PlanScope.WHOLE, true, edits, Set.of(), EarlierOrders.UNKNOWN);
    }
}
