package dev.holdpoint.controller.notifications;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.NotificationStatus;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.notifications.Notification;
import dev.holdpoint.ports.notifications.NotificationSender;
import dev.holdpoint.ports.notifications.NotificationSettings;
import dev.holdpoint.ports.notifications.NotificationTarget;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.housekeeping.Housekeeping;
import dev.holdpoint.review.text.NotificationText;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends at most one message in each run, and then records it on the objects that it was about. Statuses are the only queue, so
 * a restart loses nothing, and a need that ends during an outage is never sent. For one thread, which no reconcile waits for.
 */
public final class Notifier implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);
    private static final int MAX_PROBLEM = 1000;

    private final NotificationSettings settings;
    private final NotificationSender sender;
    private final Lister lister;
    private final Clock steady;
    private final NotificationFinder finder;
    private final NotificationQueue queue = new NotificationQueue();
    private final NotificationStatusWriter writer;

    /** Sent items whose record the informers do not show yet. */
    private final Set<String> sent = new HashSet<>();

    private final Map<String, PendingNotification> unrecorded = new LinkedHashMap<>();

    private Optional<NotificationTarget> lastTarget = Optional.empty();
    private Instant notBefore = Instant.MIN;
    private Duration nextPause = FIRST_PAUSE;

    /** The repositories' {@code status.notifications} as it should be. */
    private NotificationStatus health;

    private boolean misconfigured;

    public Notifier(RoleDependencies parts, Changes changes, NotificationSettings settings, NotificationSender sender) {
        this.settings = settings;
        this.sender = sender;
        this.lister = parts.lister();
        this.steady = parts.ports().steady();
        this.finder = new NotificationFinder(
                changes, lister, parts.ports().repositories(), parts.ports().clock());
        this.writer = new NotificationStatusWriter(parts.client(), parts.ports().clock());
    }

    @Override
    public void run() {
        Housekeeping.of(new Housekeeping.Task("notifications", this::step)).run();
        for (PendingNotification item : List.copyOf(unrecorded.values())) {
            Housekeeping.of(new Housekeeping.Task("notification-record", () -> record(item)))
                    .run();
        }
        Housekeeping.of(new Housekeeping.Task("notification-health", this::publishHealth))
                .run();
    }

    private void record(PendingNotification item) {
        writer.sent(item);
        unrecorded.remove(item.id());
    }

    private void step() {
        if (health == null) {
            health = storedHealth();
        }
        // Read first, so that the target is at least as new as the request for a test.
        Optional<String> test = settings.test().filter(id -> !id.equals(health.test));
        Optional<NotificationTarget> target;
        try {
            target = settings.target();
        } catch (Stalled | Unavailable e) {
            misconfigured = true;
            test.ifPresent(id -> health.test = id);
            problem(e.getMessage());
            return;
        }
        if (misconfigured) {
            misconfigured = false;
            health.problem = null;
        }
        if (target.isEmpty()) {
            health = new NotificationStatus();
            return;
        }
        if (!target.equals(lastTarget)) {
            lastTarget = target;
            endPause();
        }
        if (test.isEmpty()) {
            sendNext(target.get());
        } else {
            health.test = test.get();
            deliver(new Notification(Notification.Reason.TEST, List.of()), target.get());
        }
    }

    private void sendNext(NotificationTarget target) {
        NotificationFinder.Found found = finder.find();
        Set<String> visible = new HashSet<>(unrecorded.keySet());
        found.pending().forEach(it -> visible.add(it.id()));
        sent.retainAll(visible);
        List<PendingNotification> items = queue.next(
                found.pending().stream().filter(it -> !sent.contains(it.id())).toList(),
                found.planning(),
                steady.instant());
        if (!items.isEmpty() && !steady.instant().isBefore(notBefore)) {
            send(items, target);
        }
        lister.list(InfrastructureStack.class).stream()
                .filter(stack -> new StackNotifications(stack).hasStaleDriftEntry())
                .forEach(writer::forgetDrift);
    }

    private void send(List<PendingNotification> items, NotificationTarget target) {
        Notification.Reason reason = items.getFirst().reason();
        if (!deliver(
                new Notification(
                        reason, items.stream().map(PendingNotification::item).toList()),
                target)) {
            queue.failed(items);
            return;
        }
        queue.sent(reason, steady.instant());
        for (PendingNotification item : items) {
            sent.add(item.id());
            unrecorded.put(item.id(), item);
        }
    }

    private boolean deliver(Notification notification, NotificationTarget target) {
        Optional<NotificationSender.Failure> failure =
                sender.post(target.url(), NotificationText.of(notification, target));
        Telemetry.get().notification(failure.isEmpty());
        if (failure.isEmpty()) {
            LOG.info(
                    "notification={} items={} sent",
                    notification.reason().event(),
                    notification.items().size());
            health.problem = null;
            endPause();
            return true;
        }
        problem(failure.get().problem());
        notBefore = steady.instant()
                .plus(Collections.max(List.of(nextPause, failure.get().retryAfter())));
        nextPause = Collections.min(List.of(nextPause.multipliedBy(2), LONGEST_PAUSE));
        return false;
    }

    private void endPause() {
        notBefore = Instant.MIN;
        nextPause = FIRST_PAUSE;
    }

    private void problem(String why) {
        String problem = Excerpt.marked(why, MAX_PROBLEM);
        if (!problem.equals(health.problem)) {
            LOG.warn("notifications are not delivered: {}", problem);
        }
        health.problem = problem;
    }

    /** A copy, because the informer's objects must not be modified. */
    private NotificationStatus storedHealth() {
        NotificationStatus copy = new NotificationStatus();
        lister.list(ChangeRepository.class).stream()
                .map(Notifier::healthOf)
                .filter(it -> it.test != null || it.problem != null)
                .findFirst()
                .ifPresent(stored -> {
                    copy.test = stored.test;
                    copy.problem = stored.problem;
                });
        return copy;
    }

    private static NotificationStatus healthOf(ChangeRepository repository) {
        return Optional.ofNullable(repository.getStatus())
                .map(status -> status.notifications)
                .orElseGet(NotificationStatus::new);
    }

    private void publishHealth() {
        if (health == null) {
            return;
        }
        for (ChangeRepository repository : lister.list(ChangeRepository.class)) {
            NotificationStatus shown = healthOf(repository);
            if (!Objects.equals(shown.test, health.test) || !Objects.equals(shown.problem, health.problem)) {
                writer.health(repository, health.test == null && health.problem == null ? null : health);
            }
        }
    }
}
