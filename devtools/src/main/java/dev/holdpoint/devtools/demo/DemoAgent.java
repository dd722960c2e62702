package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.Release;
import java.nio.file.Path;

/** The demo's coding agent: a service account that is bound to cluster-admin. */
final class DemoAgent {
    static final String USER = "system:serviceaccount:holdpoint-agents:claude";

    private final Kube kubectl;
    private final Path kubeconfig;
    private final Path folder;

    private DemoAgent(Kube kubectl, Path kubeconfig, Path folder) {
        this.kubectl = kubectl;
        this.kubeconfig = kubeconfig;
        this.folder = folder;
    }

    /** Binds it to cluster-admin, as people do, and takes a token for it. */
    static DemoAgent of(DemoSite site, Kube admin) {
        Command.Result bound = admin.attempt(
                "create",
                "clusterrolebinding",
                "claude-is-cluster-admin",
                "--clusterrole=cluster-admin",
                "--serviceaccount=holdpoint-agents:claude");
        if (!bound.ok() && !bound.output().contains("already exists")) {
            throw new IllegalStateException(bound.output());
        }
        String token = Kube.by(site.kubectl(), site.cluster().kubeconfig(Release.INSTALLER))
                .run("create", "token", "claude", "-n", "holdpoint-agents", "--duration=2h")
                .strip();
        Path kubeconfig = site.cluster().kubeconfig(site.folder().resolve("agent.kubeconfig"), token);
        return new DemoAgent(Kube.by(site.kubectl(), kubeconfig), kubeconfig, site.folder());
    }

    Path kubeconfig() {
        return kubeconfig;
    }

    Kube kubectl() {
        return kubectl;
    }

    Path folder() {
        return folder;
    }

    /** {@code kubectl create -f}, shown. */
    void open(Show show, ChangeFile change) {
        Path file = change.write(folder, USER);
        Command.Result result = kubectl.attempt("create", "-f", file.toString());
        show.typed(
                "agent",
                "kubectl create -f " + file.getFileName(),
                TextFile.readIfThere(file).orElse("") + "\n" + result.output());
        if (!result.ok()) {
            throw new IllegalStateException("the agent could not open its change: " + result.output());
        }
    }
}
