package dev.holdpoint.ports;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Comparator;

/** Orders objects by age. Creation times have whole seconds, so the name breaks a tie. */
public final class CreationOrder {
    public static final Comparator<HasMetadata> OLDEST_FIRST = Comparator.comparing(
                    (HasMetadata it) -> it.getMetadata().getCreationTimestamp())
            .thenComparing(it -> it.getMetadata().getName());

    private CreationOrder() {}
}
