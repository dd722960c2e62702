package dev.holdpoint.cli;

import dev.holdpoint.api.StackState;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** Selects the cluster as kubectl does. */
public final class ClusterOptions {
    private static final Pattern STACK = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?");

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = "default: $KUBECONFIG or ~/.kube/config")
    private Path kubeconfig;

    @Option(names = "--context", paramLabel = "NAME", description = "kubeconfig context (default: the current one)")
    private String context;

    public StateClient connect() {
        return new StateClient(client());
    }

    /** A client for the selected cluster, which the caller closes. */
    public KubernetesClient client() {
        SelectedKubeconfig selected = read();
        if (selected.context().isEmpty() && (kubeconfig != null || System.getenv("KUBERNETES_SERVICE_HOST") == null)) {
            throw new UserError(
                    Exit.BAD_INPUT, "no cluster is selected; set KUBECONFIG, or pass --kubeconfig or --context");
        }
        return selected.client();
    }

    /** The same for a command that also works without a kubeconfig; the client then has no context. */
    public KubernetesClient clientOrUnconfigured() {
        return kubeconfig == null ? read().client() : client();
    }

    /** The options that were given, each after a space, for a printed {@code holdpoint} or {@code kubectl} command. */
    public String flags() {
        return (kubeconfig == null ? "" : " --kubeconfig " + ShellWord.of(kubeconfig))
                + (context == null ? "" : " --context " + ShellWord.of(context));
    }

    /** The flags that select the same cluster for Helm. */
    public List<String> helmFlags() {
        List<String> flags = new ArrayList<>();
        if (kubeconfig != null) {
            flags.add("--kubeconfig=" + kubeconfig);
        }
        if (context != null) {
            flags.add("--kube-context=" + context);
        }
        return flags;
    }

    private SelectedKubeconfig read() {
        SelectedKubeconfig selected = SelectedKubeconfig.read(kubeconfig, context);
        // The client falls back to the current context, which may be another cluster.
        if (context != null && selected.context().filter(context::equals).isEmpty()) {
            throw new UserError(Exit.BAD_INPUT, "the kubeconfig has no context " + context);
        }
        return selected;
    }

    /** The StackState of a stack that the user named. */
    public static StackState stack(StateClient cluster, String name) {
        if (!STACK.matcher(name).matches()) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "'" + name + "' is not a stack name; `kubectl get infrastructurestacks` lists them");
        }
        return cluster.stackState(name)
                .orElseThrow(() -> new UserError(
                        Exit.BAD_INPUT,
                        "there is no stack " + name + " with a StackState; `kubectl get stackstates -n holdpoint-state`"
                                + " lists them"));
    }
}
