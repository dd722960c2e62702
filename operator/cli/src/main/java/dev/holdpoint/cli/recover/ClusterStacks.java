package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOperation;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Describes the stacks of a running cluster for a takeover, and compares them with a shortened ledger. */
record ClusterStacks(KubernetesClient client, History history, Consumer<String> say) {
    /** Prints one line for each stack that was ever applied, and returns those. */
    List<RecoveredStack> entries(List<StackState> states) {
        Map<String, StackInLedger> known = StackInLedger.all(history);
        LazyFact<List<InfrastructureChange>> changes = new LazyFact<>(() -> KubeFailure.of(
                "list the changes",
                () -> client.resources(InfrastructureChange.class)
                        .inAnyNamespace()
                        .list()
                        .getItems()));
        List<RecoveredStack> entries = new ArrayList<>();
        for (StackState state : states) {
            RecoveredStack entry = entry(state);
            if (entry.order == 0 && entry.state == null) {
                continue;
            }
            String line =
                    "  " + entry.name + ": " + (entry.state == null ? "no state" : "serial " + entry.state.serial);
            if (isRecorded(entry, known.getOrDefault(entry.name, StackInLedger.UNKNOWN))) {
                say.accept(line + ", as in the ledger");
            } else {
                entry.accepted = "the ledger has lost the end of order " + entry.order;
                say.accept(line + "; " + entry.accepted + setLostCommit(entry, changes.get()));
            }
            entries.add(entry);
        }
        return entries;
    }

    private static RecoveredStack entry(StackState state) {
        StackStateStatus status = state.getStatus();
        RecoveredStack entry = new RecoveredStack();
        entry.name = state.getSpec().stack;
        if (status.lock != null) {
            throw UserError.stalled("the stack " + entry.name + " is locked by " + status.lock.change
                    + ". Wait for its apply to end, or unlock it (docs/operate/two-person-operations.md).");
        }
        entry.order = Objects.requireNonNullElse(status.lastOrder, 0L);
        if (status.current != null) {
            entry.state = new RecoveredStack.State();
            entry.state.lineage = status.current.lineage;
            entry.state.serial = status.current.serial;
            entry.state.digest = status.current.digest;
        }
        return entry;
    }

    private boolean isRecorded(RecoveredStack entry, StackInLedger ledger) {
        return entry.order <= history.lastOrder(entry.name)
                && ledger.unfinished().isEmpty()
                && (entry.state == null || entry.state.serial <= ledger.serial());
    }

    /** Only a complete last apply tells what the stack has now. Returns the words for the signers. */
    private static String setLostCommit(RecoveredStack entry, List<InfrastructureChange> changes) {
        for (InfrastructureChange change : changes) {
            ChangeStatus status = change.getStatus();
            if (change.getSpec().stacks.getFirst().equals(entry.name)
                    && status != null
                    && status.phase == Phase.Applied
                    && status.approval != null
                    && entry.order.equals(status.approval.order)
                    && !change.getSpec().appliesInPart()
                    && !ChangeOperation.of(change).storesState()) {
                entry.appliedCommit = status.branch.changeCommit;
                entry.mergeCommit = status.outcome == null ? null : status.outcome.merged;
                return ", which applied " + ChangeIds.of(change) + " (commit " + entry.appliedCommit + ")"
                        + (entry.mergeCommit == null ? " and is not merged" : "");
            }
        }
        return ", and its last applied commit is unknown";
    }
}
