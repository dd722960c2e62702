package dev.holdpoint.devtools.install;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.Pods;
import java.nio.file.Path;
import java.util.List;

/** Commands to paste for looking into a running cluster. */
public record ClusterHints(LocalCluster cluster, Path kubectl) {
    /** They make {@code kubectl} use this cluster, and keep its discovery cache out of the user's home. */
    public List<String> signIn() {
        Path kubeconfig = cluster.adminKubeconfig();
        return List.of(
                "export KUBECONFIG=" + ShellWord.of(kubeconfig),
                "export KUBECACHEDIR=" + ShellWord.of(kubeconfig.resolveSibling("cache")),
                "alias kubectl=" + ShellWord.of(ShellWord.of(kubectl)));
    }

    /** A process node serves no {@code kubectl logs}. */
    public String logOf(String role) {
        return cluster.pods() instanceof Pods.AsProcesses node
                ? "cat %1$s/%2$s-*/%2$s.log".formatted(ShellWord.of(node.logs().resolve("holdpoint-system")), role)
                : "kubectl logs -n holdpoint-system deploy/" + role;
    }
}
