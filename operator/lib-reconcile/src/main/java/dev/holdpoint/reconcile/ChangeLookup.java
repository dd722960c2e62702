package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The reads of {@link Changes} that a cache can answer too. */
public interface ChangeLookup {

    /** Empty when there is none of this name. */
    Optional<InfrastructureChange> find(String namespace, String name);

    List<InfrastructureChange> labelled(String namespace, String label, String value);

    /** The changes in a change's namespace that have the same value of a label. */
    default List<InfrastructureChange> withSameLabel(InfrastructureChange change, String label) {
        String value = change.getMetadata().getLabels().get(label);
        return value == null ? List.of(change) : labelled(change.getMetadata().getNamespace(), label, value);
    }

    /** Every change with at least its stack, phase and next actor. Sends no request once there is an informer. */
    void eachOutline(Consumer<InfrastructureChange> look);

    /** Each change of a stack that has not ended. A change that was created just now may be missing. */
    void eachOpen(String stack, Consumer<InfrastructureChange> look);

    /** The same reads for a {@link Look}. An answer may be as old as the informer's outline. */
    ChangeLookup cached();
}
