package dev.holdpoint.reconcile;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.change.ChangeObservation;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which changes need no reconcile. Ended changes stay in the cluster forever. Reconciling thousands of them after each
 * restart, or for each update in Git, would delay the open ones for many minutes. An update to a change itself, its branch or its
 * tags still triggers a reconcile. Skipping one grants nothing, so its status is evidence enough; the attestor also compares
 * the skipped changes with the ledger.
 */
final class EndedChanges {
    /** Cleanup follows the record in the ledger within seconds. The rest allows for a role that was down just then. */
    private static final Duration CLEANED_AFTER = Duration.ofDays(1);

    private final Clock clock;

    /** By UID, the resource version at which a change had nothing left to do; empty while it has. */
    private final Map<String, Optional<String>> versions = new ConcurrentHashMap<>();

    EndedChanges(Clock clock) {
        this.clock = clock;
    }

    /** Notes the delay that a reconcile of this change asked for. */
    void saw(InfrastructureChange change, Duration again) {
        versions.put(
                uid(change),
                Optional.ofNullable(change.getMetadata().getResourceVersion())
                        .filter(any -> again.equals(RequeueIntervals.OVER)));
    }

    /** Whether its last reconcile left nothing to do, or it had ended long before this process saw it. */
    boolean has(InfrastructureChange change) {
        Optional<String> version = versions.get(uid(change));
        return version == null ? endedLongAgo(change) : version.isPresent();
    }

    /** Whether it ended long ago, and was not updated since this process last saw it with nothing to do. */
    boolean isUnchanged(InfrastructureChange change) {
        Optional<String> version = versions.get(uid(change));
        return endedLongAgo(change)
                && (version == null
                        || version.equals(Optional.of(change.getMetadata().getResourceVersion())));
    }

    private boolean endedLongAgo(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        Instant limit = clock.instant().minus(CLEANED_AFTER);
        return ChangeObservation.of(change).hasEnded()
                && (status.pullRequest == null || status.pullRequest.state != PullRequestState.Open)
                && Stream.ofNullable(status.conditions)
                        .flatMap(List::stream)
                        .filter(it -> it.getType().equals(ChangeObservation.RECORDED) && "True".equals(it.getStatus()))
                        .anyMatch(it -> isBefore(it.getLastTransitionTime(), limit));
    }

    private static boolean isBefore(String time, Instant limit) {
        try {
            return time != null && Instant.parse(time).isBefore(limit);
        } catch (DateTimeException e) {
            return false;
        }
    }

    /** Forgets the changes that are not among these, which are all. */
    void keep(List<InfrastructureChange> all) {
        versions.keySet().retainAll(all.stream().map(EndedChanges::uid).collect(Collectors.toSet()));
    }

    private static String uid(InfrastructureChange change) {
        return String.valueOf(change.getMetadata().getUid());
    }
}
