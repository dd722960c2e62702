package dev.holdpoint.core.apply;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot or backup of one resource.
 *
 * @param taken the time of its data; empty while the cloud has not fixed it
 * @param dependsOn ARNs of the key and the vault without which it cannot be restored
 */
public record RecoveryPoint(String arn, String name, State state, Optional<Instant> taken, Set<String> dependsOn) {
    public RecoveryPoint {
        dependsOn = Set.copyOf(dependsOn);
    }

    public enum State {
        /** Complete, and kept when the resource is deleted. */
        AVAILABLE,
        IN_PROGRESS,
        /** Taken by the service itself, which also deletes it. */
        AUTOMATIC,
        /** Failed, partial, being deleted, of unknown age, or in a state that this version does not know. */
        UNUSABLE
    }
}
