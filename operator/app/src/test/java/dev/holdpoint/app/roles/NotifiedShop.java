package dev.holdpoint.app.roles;

import dev.holdpoint.app.credentials.SecretDecryption;
import dev.holdpoint.controller.notifications.Notifier;
import dev.holdpoint.forge.http.HttpNotificationSender;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.ShopWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The shop with the operator's real notifier, its mounted Secret, and a webhook. */
final class NotifiedShop implements AutoCloseable {
    final ShopWorld world;
    final WebhookReceiver webhook = new WebhookReceiver();
    final Path mounted;

    private Notifier notifier;

    NotifiedShop(Path folder) throws IOException {
        world = new ShopWorld(Files.createDirectory(folder.resolve("shop")));
        mounted = Files.createDirectory(folder.resolve("mounted"));
        restart();
    }

    void mount(String key, String value) throws IOException {
        Files.writeString(mounted.resolve(key), value);
    }

    /** As after a crash or a change of leader. */
    void restart() {
        notifier = new Notifier(
                new RoleDependencies(
                        world.kube.client(),
                        world.ports(),
                        OperatorSignatures::good,
                        Duration.ofMinutes(1),
                        Runnable::run,
                        Forges.NONE,
                        Lister.uncached(world.kube.client())),
                world.changes(),
                new MountedNotificationSettings(mounted, SecretDecryption.none()),
                new HttpNotificationSender(Duration.ofSeconds(10), ShopWorld.CLOCK));
    }

    /** Runs the notifier now, and again after each of these pauses. */
    void run(int... seconds) {
        notifier.run();
        for (int pause : seconds) {
            world.now = world.now.plusSeconds(pause);
            notifier.run();
        }
    }

    @Override
    public void close() {
        webhook.close();
        world.close();
    }
}
