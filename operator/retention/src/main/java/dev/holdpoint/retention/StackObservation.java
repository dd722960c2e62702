package dev.holdpoint.retention;

import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import java.util.Objects;
import java.util.Optional;

/**
 * The change and the order that a stack is waiting for.
 *
 * @param holder the change that holds its lock, as {@code namespace/name}; empty text when the lock names none
 * @param unmerged the order whose edits are not merged yet
 */
public record StackObservation(String stack, Optional<String> holder, Optional<Long> unmerged) {
    public static StackObservation of(StackState state) {
        StackStateStatus status = Objects.requireNonNullElseGet(state.getStatus(), StackStateStatus::new);
        return new StackObservation(
                state.getSpec().stack,
                // Empty when the lock names nobody.
                Optional.ofNullable(status.lock).map(lock -> lock.change == null ? "" : lock.change),
                Optional.ofNullable(status.unmerged));
    }
}
