package dev.holdpoint.reconcile;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.processing.event.source.informer.TransformingItemStore;

/**
 * The informer's cache of changes, pruned to each change's identity and stack. An agent may open hundreds of changes of
 * hundreds of kilobytes each; caching them whole would crash the process, and again after each restart. Code that needs
 * more reads the change from the API server.
 */
public final class PrunedItemStore extends TransformingItemStore<InfrastructureChange> {
    public PrunedItemStore() {
        super(PrunedItemStore::of);
    }

    /** Labels and annotations go as well: an agent may fill them as it may fill its edits. */
    public static InfrastructureChange of(InfrastructureChange change) {
        ObjectMeta whole = change.getMetadata();
        InfrastructureChange outline = new InfrastructureChange();
        outline.setMetadata(new ObjectMetaBuilder()
                .withNamespace(whole.getNamespace())
                .withName(whole.getName())
                .withUid(whole.getUid())
                .withResourceVersion(whole.getResourceVersion())
                .withGeneration(whole.getGeneration())
                .withCreationTimestamp(whole.getCreationTimestamp())
                .withDeletionTimestamp(whole.getDeletionTimestamp())
                .build());
        outline.setSpec(new ChangeSpec());
        outline.getSpec().stacks = change.getSpec().stacks;
        return outline;
    }

    /** Every change is here, if little of each, so passes may begin when the first list has come to its end. */
    @Override
    public boolean isFullState() {
        return true;
    }
}
