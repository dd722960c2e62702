package dev.holdpoint.controller.notifications;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.UndeliveredSettings;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.ports.notifications.Notification;
import dev.holdpoint.reconcile.Lister;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells people that a 24-hour wait has started, and how to stop it. */
final class WaitNotifications {
    private static final String TOPIC = "wait/";
    private static final int DIGEST_LENGTH = 16;

    private WaitNotifications() {}

    static List<PendingNotification> pending(Lister lister) {
        return Stream.concat(
                        lister.list(DeletionGuard.class).stream()
                                .filter(it -> it.getStatus() != null)
                                .map(WaitNotifications::ofLifts),
                        lister.list(ChangeRepository.class).stream()
                                .filter(it -> it.getStatus() != null)
                                .map(WaitNotifications::ofSettings))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<PendingNotification> ofLifts(DeletionGuard guard) {
        List<GuardLift> lifts = all(guard.getSpec().lifts)
                .filter(it -> it.dataNotNeeded != null && !DataWaiver.isTransient(Address.type(it.address)))
                .toList();
        // Instance keys may be secret.
        String addresses = lifts.stream()
                .map(it -> it.address)
                .filter(all(guard.getStatus().lifted).toList()::contains)
                .map(Address::configured)
                .distinct()
                .collect(Collectors.joining(", "));
        String key = TOPIC
                + Sha256.of(lifts.stream()
                                .map(it -> it.address + " " + it.until + " " + it.effects + it.attributes)
                                .sorted()
                                .toList()
                                .toString()
                                .getBytes(StandardCharsets.UTF_8))
                        .shortName(DIGEST_LENGTH);
        return addresses.isEmpty()
                        || !guard.getSpec().version.equals(guard.getStatus().inForce)
                        || all(guard.getStatus().notified).anyMatch(key::equals)
                ? Optional.empty()
                : Optional.of(notification(
                        guard,
                        guard.getSpec().stack,
                        key,
                        "The guard " + guard.getMetadata().getName()
                                + " is lifted without a backup. In production, plans may delete the data after 24 hours. To stop that, sign a version of the guard without the lift of: "
                                + addresses));
    }

    /** A new wait ends later than all that were reported. */
    private static Optional<PendingNotification> ofSettings(ChangeRepository repository) {
        List<UndeliveredSettings> started = all(repository.getStatus().undelivered)
                .filter(it -> it.until != null
                        && all(repository.getStatus().notified).allMatch(key -> key.compareTo(TOPIC + it.until) < 0))
                .toList();
        return started.stream()
                .map(it -> it.until)
                .max(Comparator.naturalOrder())
                .map(end -> notification(
                        repository,
                        "",
                        TOPIC + end,
                        "To stop this edit, revert its merge on " + repository.getSpec().baseBranch
                                + " of the repository "
                                + repository.getMetadata().getName() + ". "
                                + started.stream().map(it -> it.message).collect(Collectors.joining("; "))));
    }

    private static PendingNotification notification(HasMetadata object, String stack, String key, String detail) {
        String uid = object.getMetadata().getUid();
        return new PendingNotification(
                Notification.Reason.WAIT_STARTED,
                new Notification.Item(
                        uid + "/" + key,
                        stack,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        detail,
                        Optional.empty(),
                        Optional.empty()),
                uid,
                key,
                PendingNotification.SHORT_DELAY,
                uid,
                List.of());
    }

    private static <T> Stream<T> all(List<T> list) {
        return Stream.ofNullable(list).flatMap(List::stream);
    }
}
