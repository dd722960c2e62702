package dev.holdpoint.cli.state;

import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.StandardOutput;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code output}. */
@Command(
        description = {
            "Prints the outputs of a stack as `terraform output` does.",
            "The list hides sensitive values; NAME, -json and -raw print them.",
            "Exit 0; 2 for bad input or an unknown output; 4 without the right key; 6 without RBAC permission."
        })
public final class OutputCommand extends ClusterCommand {
    @Parameters(index = "0", paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "one output (default: all)")
    private String name;

    @Option(
            names = {"-json", "--json"},
            description = "print JSON")
    private boolean json;

    @Option(
            names = {"-raw", "--raw"},
            description = "print one string, number or bool without quotes or a line end")
    private boolean raw;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "private key of an entry in the stack's outputReaders, or the key for encrypted state")
    private Path key;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "how long to wait for the outputs of a new state to be published (default: ${DEFAULT-VALUE})")
    private int wait = 20;

    private final PrintStream stdout;

    public OutputCommand() {
        this(System.out);
    }

    OutputCommand(PrintStream stdout) {
        this.stdout = stdout;
    }

    @Override
    protected void checkArguments() {
        if (raw && (json || name == null)) {
            throw UserError.badInput("-raw needs the name of one output and excludes -json");
        }
    }

    @Override
    protected int run(KubernetesClient client) {
        Outputs outputs =
                Outputs.of(new StateReader(new StateClient(client), stack, key).outputs(Duration.ofSeconds(wait)));
        StandardOutput.write(stdout, text(outputs).getBytes(StandardCharsets.UTF_8));
        return Exit.DONE;
    }

    private String text(Outputs outputs) {
        if (name != null) {
            return raw ? outputs.raw(name) : json ? outputs.json(name) : outputs.text(name);
        }
        if (!json && outputs.isEmpty()) {
            terminal.note("The state of " + stack + " has no outputs.");
        }
        return json ? outputs.json() : outputs.text();
    }
}
