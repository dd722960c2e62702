package dev.holdpoint.attestor;

import dev.holdpoint.api.RecoveryPointState;
import dev.holdpoint.api.RecoveryPointsSpec;
import dev.holdpoint.core.apply.RecoveryChoice;
import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.RecoveryEvidence;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.ports.RecoveryPoints;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the cloud for the recovery points of one round, and takes missing ones. Its methods block.
 *
 * @param round names the change and its round
 */
record RecoveryPointSearch(RecoveryPointLookups lookups, RecoveryPointsSpec spec, String round, Clock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryPointSearch.class);

    /** A backup that takes longer than the age limit would otherwise be repeated until the round expires. */
    private static final int MAX_BACKUPS = 3;

    /** A new backup can be missing from a listing for a while, and DynamoDB accepts the same name twice. */
    private static final Duration TO_APPEAR = Duration.ofMinutes(5);

    private static final int NAME_LENGTH = 30;
    private static final int DIGEST_LENGTH = 12;

    /** @param approved whether backups may be taken */
    List<RecoveryResult> find(RecoveryNeeds needs, boolean approved) {
        return needs.resources().stream()
                .map(resource -> orUnknown(resource, () -> find(resource, needs.destroyed(), approved)))
                .toList();
    }

    /** Whether a recorded recovery point is still available. */
    RecoveryResult confirm(DataResource resource, RecoveryEvidence recorded) {
        return orUnknown(resource, () -> {
            RecoveryPoints.Listing listing = lookups.cloud().list(resource, spec.readRole);
            boolean exists = listing.points().stream()
                    .filter(it -> it.state() == RecoveryPoint.State.AVAILABLE
                            && it.taken().isPresent())
                    .anyMatch(it -> RecoveryEvidence.of(resource, it).equals(recorded));
            return exists
                    ? RecoveryResult.available(resource, recorded)
                    : RecoveryResult.blocked(
                            resource,
                            RecoveryPointState.Missing,
                            "The recovery point in the ledger is no longer available." + unread(listing));
        });
    }

    private RecoveryResult find(DataResource resource, Set<String> destroyed, boolean approved) {
        RecoveryPoints.Listing listing = lookups.cloud().list(resource, spec.readRole);
        return switch (RecoveryChoice.of(
                listing.points(), destroyed, Duration.ofHours(spec.maxAgeHours), clock.instant())) {
            case RecoveryChoice.Found(var point) ->
                RecoveryResult.available(resource, RecoveryEvidence.of(resource, point));
            case RecoveryChoice.InProgress(var point) -> inProgress(resource, point.name());
            case RecoveryChoice.Missing(var why) -> missing(resource, listing, why + unread(listing), approved);
        };
    }

    private static String unread(RecoveryPoints.Listing listing) {
        return listing.unread()
                .map(why -> " Some may be unlisted: " + why + ".")
                .orElse("");
    }

    private RecoveryResult missing(
            DataResource resource, RecoveryPoints.Listing listing, String why, boolean approved) {
        if (!resource.kind().canBeBackedUp()) {
            return RecoveryResult.blocked(
                    resource, RecoveryPointState.Missing, why + " Start an on-demand backup in AWS Backup.");
        }
        if (spec.backupRole == null) {
            return RecoveryResult.blocked(
                    resource,
                    RecoveryPointState.Missing,
                    why + " Take a manual snapshot or an on-demand backup; the stack has no"
                            + " spec.recoveryPoints.backupRole with which Holdpoint could.");
        }
        if (!approved) {
            return RecoveryResult.waiting(
                    resource, RecoveryPointState.Missing, why + " Holdpoint takes a recovery point after approval.");
        }
        Optional<String> name = IntStream.rangeClosed(1, MAX_BACKUPS)
                .mapToObj(attempt -> name(resource, attempt))
                .filter(it -> listing.points().stream()
                        .noneMatch(point -> point.name().equals(it)))
                .findFirst();
        if (name.isEmpty()) {
            return RecoveryResult.blocked(
                    resource,
                    RecoveryPointState.Missing,
                    why + " Holdpoint took " + MAX_BACKUPS + " for this plan and takes no more. Take one yourself, or"
                            + " raise spec.recoveryPoints.maxAgeHours if a backup takes longer than that.");
        }
        if (!lookups.wasStarted(name.get(), TO_APPEAR)) {
            lookups.cloud().take(resource, name.get(), spec.backupRole);
            lookups.noteStarted(name.get());
        }
        return inProgress(resource, name.get());
    }

    private static RecoveryResult inProgress(DataResource resource, String name) {
        return RecoveryResult.waiting(
                resource,
                RecoveryPointState.InProgress,
                "The recovery point " + resource.publish(name) + " is being taken.");
    }

    /** The same in every process, so that a restart finds the backup instead of taking another. */
    private String name(DataResource resource, int attempt) {
        String digest = Sha256.of((round + "\n" + resource.arn()).getBytes(StandardCharsets.UTF_8))
                .shortName(DIGEST_LENGTH);
        return ("holdpoint-" + Excerpt.of(resource.name().toLowerCase(Locale.ROOT), NAME_LENGTH) + "-" + digest + "-"
                        + attempt)
                .replaceAll("[^a-z0-9]+", "-");
    }

    private static RecoveryResult orUnknown(DataResource resource, Supplier<RecoveryResult> lookup) {
        try {
            return lookup.get();
        } catch (Unavailable e) {
            return RecoveryResult.waiting(
                    resource, RecoveryPointState.Unknown, "AWS is unavailable: " + e.getMessage() + ".");
        } catch (Stalled e) {
            return RecoveryResult.blocked(
                    resource, RecoveryPointState.Unknown, "Holdpoint cannot proceed in AWS: " + e.getMessage() + ".");
        } catch (RuntimeException e) {
            // The exception's message may quote an ARN.
            LOG.warn("recovery point lookup failed: {} at {}", e.getClass().getName(), List.of(e.getStackTrace()));
            return RecoveryResult.blocked(
                    resource,
                    RecoveryPointState.Unknown,
                    "The lookup failed with " + e.getClass().getSimpleName() + "; see the attestor's log.");
        }
    }
}
