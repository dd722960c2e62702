package dev.holdpoint.cli.state;

import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.StandardOutput;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code state pull}. */
@Command(
        name = "pull",
        description = {
            "Prints the state of a stack, secrets included, in the format that `terraform state push` takes.",
            "Exit 0; 2 for bad input or a stack without state; 4 without the right key; 6 without RBAC permission."
        })
public final class StatePullCommand extends ClusterCommand {
    @Mixin
    private VersionChoice choice = new VersionChoice();

    private final PrintStream stdout;

    public StatePullCommand() {
        this(System.out);
    }

    StatePullCommand(PrintStream stdout) {
        this.stdout = stdout;
    }

    @Override
    protected int run(KubernetesClient client) {
        StandardOutput.write(stdout, choice.pull(client));
        return Exit.DONE;
    }
}
