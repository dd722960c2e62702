package dev.holdpoint.app.roles;

import dev.holdpoint.app.credentials.SecretDecryption;
import dev.holdpoint.controller.notifications.Notifier;
import dev.holdpoint.forge.http.HttpNotificationSender;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.RoleDependencies;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs the leading operator's {@link Notifier} in its own thread, so that a slow webhook delays nothing else. */
final class NotificationTask implements AutoCloseable {
    /** Slack accepts one message a second. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration LAST_RUN = Duration.ofSeconds(2);

    private final CountDownLatch closed = new CountDownLatch(1);
    private Optional<Thread> thread = Optional.empty();

    void start(RoleDependencies parts, Changes changes, Path secret, SecretDecryption decryption) {
        start(new Notifier(
                parts,
                changes,
                new MountedNotificationSettings(secret, decryption),
                new HttpNotificationSender(TIMEOUT, parts.ports().clock())));
    }

    void start(Runnable notifier) {
        thread = Optional.of(Thread.ofPlatform().daemon().name("notifications").start(() -> {
            try {
                do {
                    notifier.run();
                } while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    /** Lets a message that was just sent be recorded, or the next leader would send it again. */
    @Override
    public void close() {
        closed.countDown();
        thread.ifPresent(running -> {
            try {
                running.join(LAST_RUN);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            running.interrupt();
        });
    }
}
