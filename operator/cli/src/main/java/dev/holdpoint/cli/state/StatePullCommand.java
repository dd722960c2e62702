package dev.holdpoint.cli.state;

import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.StandardOutput;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code state pull}. */
@Command(
        name = "pull",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the state of a stack, secrets included, in the format that `terraform state push` takes.",
            "Exit 0; 2 for bad input or a stack without state; 4 without the right key; 6 without RBAC permission."
        })
public final class StatePullCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Mixin
    private VersionChoice choice = new VersionChoice();

    @Parameters(paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Mixin
    private StateKeyOption key = new StateKeyOption();

    private final PrintStream stdout;

    public StatePullCommand() {
        this(System.out);
    }

    StatePullCommand(PrintStream stdout) {
        this.stdout = stdout;
    }

    @Override
    public Integer call() {
        return UserError.reported(spec, () -> {
            try (KubernetesClient client = options.client()) {
                // Reading the current state needs no permission to list Secrets.
                StandardOutput.write(
                        stdout,
                        choice.isCurrent()
                                ? new StateReader(new StateClient(client), stack, key.file()).state()
                                : choice.read(new VersionReader(client, stack, key.file())));
                return Exit.DONE;
            }
        });
    }
}
