package dev.holdpoint.cli;

import dev.holdpoint.api.StackState;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** Selects the cluster as kubectl does. */
public final class ClusterOptions {
    private static final Pattern STACK = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?");

    /** The client's default of ten retries keeps a user waiting for 20 seconds when the cluster is unreachable. */
    private static final int RETRIES = 3;

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = "default: $KUBECONFIG or ~/.kube/config")
    private Path kubeconfig;

    @Option(names = "--context", paramLabel = "NAME", description = "kubeconfig context (default: the current one)")
    private String context;

    public StateClient connect() {
        return new StateClient(client());
    }

    /** A client for the selected cluster, which the caller closes. */
    public KubernetesClient client() {
        Config config = config();
        config.setRequestRetryBackoffLimit(RETRIES);
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(new JdkHttpClientFactory())
                .build();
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

    private Config config() {
        if (kubeconfig != null && !Files.isReadable(kubeconfig)) {
            throw new UserError(Exit.BAD_INPUT, "cannot read the kubeconfig " + kubeconfig);
        }
        Config config;
        try {
            config = kubeconfig == null
                    ? Config.autoConfigure(context)
                    : Config.fromKubeconfig(context, kubeconfig.toFile());
        } catch (KubernetesClientException | IllegalArgumentException e) {
            // A parser's message could quote a token.
            throw new UserError(Exit.BAD_INPUT, "the kubeconfig is not valid; check it with `kubectl config view`");
        }
        String selected = config.getCurrentContext() == null
                ? null
                : config.getCurrentContext().getName();
        // The client falls back to the current context, which may be another cluster.
        if (context != null && !context.equals(selected)) {
            throw new UserError(Exit.BAD_INPUT, "the kubeconfig has no context " + context);
        }
        if (selected == null && (kubeconfig != null || System.getenv("KUBERNETES_SERVICE_HOST") == null)) {
            throw new UserError(
                    Exit.BAD_INPUT, "no cluster is selected; set KUBECONFIG, or pass --kubeconfig or --context");
        }
        return config;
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
