package dev.holdpoint.reconcile.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.ports.ChangeOperation;
import dev.holdpoint.ports.ChangeOrigin;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.StateHead;
import dev.holdpoint.ports.StateStore;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.review.derive.ImportDerivation;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RestoreFindings;
import dev.holdpoint.review.derive.RoundDerivation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds imported resources that another stack already manages. Two stacks with one resource undo each other's work, and either
 * can destroy it. Other stacks change during a review, so this check cannot be part of the reproducible review text.
 */
public final class HeldElsewhere {
    private static final String RULE = "adopts";

    private final StateStore stateStore;
    private final RoundDerivation rounds;

    public HeldElsewhere(StateStore stateStore, RoundDerivation rounds) {
        this.stateStore = stateStore;
        this.rounds = rounds;
    }

    /**
     * One objection for each such resource. Reads nothing when the change imports nothing.
     *
     * @throws Stalled when another stack's state cannot be read, since it may contain the resource
     */
    public List<Objection> of(ChangeContext context, Preview preview) {
        Map<String, ResourceIdentity> imported = preview.derived().imported();
        if (imported.isEmpty()) {
            return List.of();
        }
        Optional<String> lineage = StateImports.source(context)
                .flatMap(upload -> StateHead.read(stateStore.uploaded(context.stack(), upload)))
                .map(StateHead::lineage);
        return stateStore.all().stream()
                .filter(other -> !other.getSpec().stack.equals(context.stack()))
                .flatMap(other -> in(context.change(), other, imported, lineage))
                .toList();
    }

    /** @param lineage of the uploaded state; empty for {@code import} blocks */
    private Stream<Objection> in(
            InfrastructureChange change,
            StackState other,
            Map<String, ResourceIdentity> imported,
            Optional<String> lineage) {
        Optional<StateVersion> version = new StateView(other).current();
        if (version.isEmpty()) {
            return Stream.empty();
        }
        String stack = other.getSpec().stack;
        Map<String, ResourceIdentity> theirs = rounds.resources(stateStore.bytes(version.get()))
                .orElseThrow(
                        () -> new Stalled(
                                "the state of the stack " + stack
                                        + " cannot be read, so it is unknown whether that stack manages the imported resources; repair that state, or remove the import"));
        Map<String, List<String>> byKey = new HashMap<>();
        theirs.forEach((address, resource) -> resource.keys()
                .forEach(key ->
                        byKey.computeIfAbsent(key, any -> new ArrayList<>()).add(address)));
        // Two accounts may give out the same id, so an id alone counts only between copies of one state.
        boolean copy = lineage.equals(Optional.of(version.get().lineage));
        return imported.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(one -> one.getValue()
                        .keys()
                        .flatMap(key -> byKey.getOrDefault(key, List.of()).stream())
                        .filter(address -> one.getValue().is(theirs.get(address))
                                && (copy || one.getValue().isSure(theirs.get(address))))
                        .sorted()
                        .limit(1)
                        // Instance keys may be secret.
                        .map(Address::configured)
                        .map(there -> objection(change, one.getKey(), stack, there)));
    }

    private static Objection objection(InfrastructureChange change, String address, String stack, String there) {
        return switch (ChangeOperation.of(change)) {
            case ChangeOperation.Apply() ->
                inImportBlock(ChangeOrigin.of(change).requested(), address, stack, there);
            case ChangeOperation.Import(var state) -> inUpload(Address.configured(address), stack, there);
            case ChangeOperation.Restore(var state, var from) ->
                new Objection(
                        RestoreFindings.RULE.name(),
                        Address.configured(address),
                        "the restore would track it again, and the stack " + stack + " manages it now, as " + there
                                + ".",
                        "Restore a later version, or first remove the resource from " + stack
                                + " with a `removed` block.");
        };
    }

    private static Objection inUpload(String address, String stack, String there) {
        return new Objection(
                ImportDerivation.RULE.name(),
                address,
                "the stack " + stack + " already manages this resource, as " + there + ".",
                "Check that this is the right state. If so, remove the resource from a copy of it with `tofu state rm`, or"
                        + " from " + stack + " with a `removed` block, and import again.");
    }

    private static Objection inImportBlock(Requested requested, String address, String stack, String place) {
        return new Objection(
                RULE,
                address,
                "it is imported, and the stack " + stack + " has it already, as " + place + ".",
                "Let that stack forget it first, by a `removed` block with `destroy = false` in place of " + place
                        + "; when that is applied, " + requested.planAgain() + ".");
    }
}
