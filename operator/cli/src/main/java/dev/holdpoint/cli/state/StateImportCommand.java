package dev.holdpoint.cli.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code state import}: uploads a state and opens the change that imports it. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = {
            "Opens a change that imports a state into a stack that has none. It requires approval at tier high.",
            "Example: terraform state pull | holdpoint state import prod -",
            "Exit 0 when the change is open; 2 for bad input; 4 when it is refused; 6 without permission."
        })
public final class StateImportCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Parameters(index = "0", paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "output of `terraform state pull` or `tofu state pull`; - for standard input")
    private String file;

    @Option(
            names = {"-n", "--namespace"},
            description = "namespace of the change (default: ${DEFAULT-VALUE})")
    private String namespace = Namespaces.AGENTS;

    @Option(names = "--name", description = "name of the change (default: import-STACK-DIGEST)")
    private String name;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "for the reviewers, such as where the state comes from")
    private String reason = StateImport.DEFAULT_REASON;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "how long to wait for the review to be published (default: ${DEFAULT-VALUE})")
    private int wait = 300;

    @Override
    public Integer call() {
        return UserError.reported(spec, () -> {
            StateFile state = StateFile.read(file);
            out().println("State: " + state.summary());
            try (KubernetesClient client = options.client()) {
                StateClient cluster = new StateClient(client);
                requireEnforcing(client);
                InfrastructureChange change = new StateImport(stack, namespace, name, reason).open(cluster, state);
                return new ImportProgress(cluster, out()).follow(change, Duration.ofSeconds(wait));
            }
        });
    }

    /** The operator refuses such an import in any case, but only after the upload, which nobody can delete. */
    private void requireEnforcing(KubernetesClient client) {
        ClusterOptions.stack(new StateClient(client), stack);
        try {
            InfrastructureStack found =
                    client.resources(InfrastructureStack.class).withName(stack).get();
            if (found != null && found.getSpec().observes()) {
                throw new UserError(
                        Exit.REFUSED,
                        "the stack " + stack
                                + " only observes, so Holdpoint stores no state for it. To move the state, run `holdpoint cutover "
                                + stack + "`.");
            }
        } catch (KubernetesClientException e) {
            // An importer needs no permission to read stacks.
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw KubeFailure.of("read the stack " + stack, e);
            }
        }
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
