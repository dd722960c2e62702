package dev.holdpoint.cli;

import io.fabric8.kubernetes.client.KubernetesClient;
import picocli.CommandLine.Mixin;

/** A command that works on the selected cluster. */
public abstract class ClusterCommand extends CliCommand {
    @Mixin
    protected ClusterOptions options = new ClusterOptions();

    protected ClusterCommand() {}

    protected ClusterCommand(UserSession user) {
        super(user);
    }

    /** Refuses wrong arguments before the user is signed in. */
    protected void checkArguments() {}

    protected abstract int run(KubernetesClient client);

    @Override
    protected final int run() {
        checkArguments();
        try (KubernetesClient client = options.client()) {
            return run(client);
        }
    }
}
