package dev.holdpoint.ports;

import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import java.util.List;
import java.util.Optional;

/**
 * The snapshots and backups of resources in a cloud. Calls can take a minute. Each throws {@link Unavailable} for an outage and
 * {@link Stalled} for a refusal, with a message that contains no identifier of the resource.
 */
public interface RecoveryPoints {
    /**
     * The recovery points of exactly this resource, and not of an earlier one with the same name.
     *
     * @param role the identity to look with
     * @throws Stalled also if the resource does not exist, or another one has its name
     */
    Listing list(DataResource resource, String role);

    /**
     * Starts a snapshot or backup, and returns before it is complete.
     *
     * @param name letters, digits and single hyphens; at most 63 characters
     */
    void take(DataResource resource, String name, String role);

    /** @param unread why one of several sources could not be read, so that there may be more points */
    record Listing(List<RecoveryPoint> points, Optional<String> unread) {
        public Listing {
            points = List.copyOf(points);
        }
    }
}
