package dev.holdpoint.ports.change;

import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.ParentChange;
import dev.holdpoint.core.change.ChangeId;

/** Takes a {@link ChangeId} from the API's objects, which {@code core} does not know. */
public final class ChangeIds {
    private ChangeIds() {}

    public static ChangeId of(InfrastructureChange change) {
        return new ChangeId(
                change.getMetadata().getNamespace(), change.getMetadata().getName());
    }

    public static ChangeId of(ChangeRef change) {
        return new ChangeId(change.namespace, change.name);
    }

    public static ChangeId of(ParentChange parent) {
        return new ChangeId(parent.namespace, parent.name);
    }
}
