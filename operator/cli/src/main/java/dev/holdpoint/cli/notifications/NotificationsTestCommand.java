package dev.holdpoint.cli.notifications;

import dev.holdpoint.cli.ClusterCommand;
import io.fabric8.kubernetes.client.KubernetesClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code notifications test}. */
@Command(
        name = "test",
        description = {"Has the operator send a test message, and reports the result.", DeliveryCheck.EXIT_CODES})
final class NotificationsTestCommand extends ClusterCommand {
    @Mixin
    private DeliveryCheck check = new DeliveryCheck();

    @Override
    protected int run(KubernetesClient client) {
        return check.await(client, new NotificationSecret(client).requestTest(), terminal);
    }
}
