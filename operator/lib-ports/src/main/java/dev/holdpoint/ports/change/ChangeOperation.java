package dev.holdpoint.ports.change;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.core.change.Requested;
import java.util.Optional;

/** What the apply pod does with an approved change. */
public sealed interface ChangeOperation {
    /** Applies the plan. */
    record Apply() implements ChangeOperation {}

    /** Stores an uploaded state as the stack's first. The plan is only reviewed. */
    record Import(StateSource state) implements ChangeOperation {}

    /** Stores an earlier version, a candidate or an outside state as the next state. The plan is only reviewed. */
    record Restore(StateSource state, RestoreSource from) implements ChangeOperation {}

    static ChangeOperation of(InfrastructureChange change) {
        return of(change.getSpec());
    }

    static ChangeOperation of(ChangeSpec spec) {
        StateSource state = spec.source == null ? null : spec.source.state;
        if (state == null) {
            return new Apply();
        }
        return state.restore == null ? new Import(state) : new Restore(state, state.restore);
    }

    /** The state that an import or a restore stores. */
    default Optional<StateSource> storedState() {
        return switch (this) {
            case Apply apply -> Optional.empty();
            case Import(var state) -> Optional.of(state);
            case Restore(var state, var from) -> Optional.of(state);
        };
    }

    /** Whether this is an import or a restore. */
    default boolean storesState() {
        return !(this instanceof Apply);
    }

    /** An import or a restore has no edits, and is repeated with its own command. */
    default Requested requested(ChangeOrigin origin) {
        return switch (this) {
            case Apply apply -> origin.requested();
            case Import imported -> Requested.STATE_IMPORT;
            case Restore restored -> restored.from().takesIn() ? Requested.STATE_TAKE_IN : Requested.STATE_RESTORE;
        };
    }
}
