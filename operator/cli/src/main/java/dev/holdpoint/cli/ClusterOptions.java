package dev.holdpoint.cli;

import dev.holdpoint.api.StackState;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** Selects the cluster as kubectl does, except that a coding agent gets its own credential. */
public final class ClusterOptions {
    private static final Pattern STACK = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?");

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = "default: $KUBECONFIG or ~/.kube/config")
    private Path kubeconfig;

    @Option(names = "--context", paramLabel = "NAME", description = "kubeconfig context (default: the current one)")
    private String context;

    private final AgentCredential credential;
    private final boolean agent;
    private Path checkout = Path.of("");

    public ClusterOptions() {
        this(AgentCredential.ofProcess(), false);
    }

    ClusterOptions(AgentCredential credential, boolean onlyForAgents) {
        this.credential = credential;
        this.agent = onlyForAgents || credential.insideAgent();
    }

    /** For a command that only agents run, whatever their environment says. */
    public static ClusterOptions forAgent() {
        return new ClusterOptions(AgentCredential.ofProcess(), true);
    }

    /** Selects the current context of this file. */
    public static ClusterOptions of(Path kubeconfig) {
        ClusterOptions options = new ClusterOptions();
        options.kubeconfig = kubeconfig;
        return options;
    }

    /** The {@code exec} entry of the selected user, if there is one. */
    public Optional<ExecConfig> loginPlugin() {
        return read(file()).plugin();
    }

    /** Selects the agent's credential for this folder instead of the current one. */
    public ClusterOptions in(Path folder) {
        checkout = folder;
        return this;
    }

    public StateClient connect() {
        return new StateClient(client());
    }

    /** A client for the selected cluster, which the caller closes. */
    public KubernetesClient client() {
        Path file = file();
        SelectedKubeconfig selected = read(file);
        if (selected.context().isEmpty() && (file != null || System.getenv("KUBERNETES_SERVICE_HOST") == null)) {
            throw UserError.badInput("no cluster is selected; "
                    + (agent
                            ? "ask the user to " + AgentCredential.HOW_TO_RECORD + ", or open an ordinary pull request"
                            : "set KUBECONFIG, or pass --kubeconfig or --context"));
        }
        return selected.client();
    }

    /** The same for a command that also works without a kubeconfig; the client then has no context. */
    public KubernetesClient clientOrUnconfigured() {
        return file() == null ? read(null).client() : client();
    }

    /** For a command that can do without the cluster: empty if no context is selected, and it gives up after one try. */
    public Optional<KubernetesClient> optionalClient() {
        SelectedKubeconfig selected = read(file());
        return selected.context().map(any -> selected.impatientClient());
    }

    /** A client with the person's own kubeconfig, also inside an agent, to report what it allows. */
    public KubernetesClient personsClient() {
        return kubeconfig == null ? read(null).client() : client();
    }

    /** The options that were given, each after a space, for a printed {@code holdpoint} or {@code kubectl} command. */
    public String flags() {
        return (kubeconfig == null ? "" : " --kubeconfig " + ShellWord.of(kubeconfig))
                + (context == null ? "" : " --context " + ShellWord.of(context));
    }

    /** The flags that select the same cluster for Helm. */
    public List<String> helmFlags() {
        List<String> flags = new ArrayList<>();
        Path file = file();
        if (file != null) {
            flags.add("--kubeconfig=" + file);
        }
        if (context != null) {
            flags.add("--kube-context=" + context);
        }
        return flags;
    }

    /** Null for kubectl's default. An agent inherits {@code KUBECONFIG} from its person, so a recorded credential comes first. */
    private Path file() {
        if (kubeconfig != null || !agent) {
            return kubeconfig;
        }
        Path file = credential.find(checkout).orElse(null);
        if (file != null && !Files.isReadable(file)) {
            throw UserError.badInput("cannot read the agent's kubeconfig " + file + "; ask the user to "
                    + AgentCredential.HOW_TO_RECORD);
        }
        return file;
    }

    private SelectedKubeconfig read(Path file) {
        SelectedKubeconfig selected = SelectedKubeconfig.read(file, context);
        // The client falls back to the current context, which may be another cluster.
        if (context != null && selected.context().filter(context::equals).isEmpty()) {
            throw UserError.badInput(
                    (Objects.equals(file, kubeconfig) ? "the kubeconfig" : "the agent's kubeconfig " + file)
                            + " has no context " + context);
        }
        return selected;
    }

    /** The StackState of a stack that the user named. */
    public static StackState stack(StateClient cluster, String name) {
        if (!STACK.matcher(name).matches()) {
            throw UserError.badInput(
                    "'" + name + "' is not a stack name; `kubectl get infrastructurestacks` lists them");
        }
        return cluster.stackState(name)
                .orElseThrow(() -> UserError.badInput("there is no stack " + name
                        + " with a StackState; `kubectl get stackstates -n holdpoint-state`" + " lists them"));
    }
}
