package dev.holdpoint.cli.notifications;

import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.Exit;
import io.fabric8.kubernetes.client.KubernetesClient;
import picocli.CommandLine.Command;

/** {@code notifications off}. */
@Command(name = "off", description = "Removes the webhook from the operator's Secret.")
final class NotificationsOffCommand extends ClusterCommand {
    @Override
    protected int run(KubernetesClient client) {
        new NotificationSecret(client).remove();
        terminal.say("Notifications are off. The operator notices that within about two minutes.");
        return Exit.DONE;
    }
}
