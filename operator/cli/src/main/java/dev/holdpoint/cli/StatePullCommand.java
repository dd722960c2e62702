package dev.holdpoint.cli;

import dev.holdpoint.kubernetes.storage.StateClient;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code state pull}. */
@Command(
        name = "pull",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the current state of a stack, secrets included, in the format that `terraform state push` takes.",
            "Exit 0; 2 for bad input or a stack without state; 4 without the right key; 6 without RBAC permission."
        })
public final class StatePullCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Parameters(paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "private key for encrypted state (default: the operator's, if you may read its Secret)")
    private Path key;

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
            try (StateClient cluster = options.connect()) {
                StandardOutput.write(stdout, new StateReader(cluster, stack, key).state());
                return Exit.DONE;
            }
        });
    }
}
