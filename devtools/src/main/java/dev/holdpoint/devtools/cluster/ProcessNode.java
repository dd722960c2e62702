package dev.holdpoint.devtools.cluster;

import dev.holdpoint.devtools.node.NodeMain;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;

/** Starts and stops the daemon of {@code devtools.node}, which runs each container as a process of the user. */
final class ProcessNode implements ClusterNode {
    private static final String NO_SANDBOX = "This mode has no sandbox: pods run as your own processes, and a plan can"
            + " read your files. `./holdpoint demo --containers` uses real containers.";

    private static final String DAEMON = "node";
    private static final Duration READY_LIMIT = Duration.ofSeconds(90);

    private final NativeParts parts;
    private final Path state;
    private final Daemons daemons;

    ProcessNode(NativeParts parts) {
        this.parts = parts;
        this.state = parts.state();
        this.daemons = parts.daemons();
    }

    /** The node's folders in a cluster's state folder. */
    static Pods.AsProcesses pods(Path state) {
        return new Pods.AsProcesses(new ProcessImages(state.resolve("node/images")), state.resolve("pod-logs"));
    }

    @Override
    public List<String> daemons() {
        return List.of(DAEMON);
    }

    @Override
    public void install(Progress progress) {
        progress.say(NO_SANDBOX);
    }

    /** With the tokens in this folder, another user of the machine could run a plan as this one. */
    @Override
    public void prepare(Progress progress) {
        try {
            Files.setPosixFilePermissions(state, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + state + " private", e);
        }
    }

    @Override
    public void start(Path adminKubeconfig) {
        String name = parts.site().nodeName();
        if (daemons.alive(DAEMON).isEmpty()) {
            daemons.startJava(
                    DAEMON,
                    128,
                    NodeMain.class,
                    name,
                    parts.nodeKubeconfig().toString(),
                    pods(state).images().folder().toString(),
                    shortPathOfPods().toString(),
                    pods(state).logs().toString());
        }
        try (KubernetesClient client = Kubeconfig.client(adminKubeconfig)) {
            Wait.until("the node " + name + " is Ready", READY_LIMIT, () -> {
                if (daemons.alive(DAEMON).isEmpty()) {
                    throw new ClusterTrouble(
                            "the process node ended; its log ends with:\n" + daemons.lastWords(DAEMON),
                            "See " + daemons.log(DAEMON) + ".");
                }
                return client.nodes().withName(name).isReady();
            });
        }
    }

    /** The files stay in the cache, because /tmp may be small or forbid programs. */
    private Path shortPathOfPods() {
        Path link = daemons.temporaryFolder().resolve("pods");
        try {
            Files.deleteIfExists(link);
            return Files.createSymbolicLink(link, Files.createDirectories(state.resolve("node/pods")));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the link " + link, e);
        }
    }

    /** Ends the control plane too, whose data is deleted anyway. */
    @Override
    public void stop() {
        daemons.stopStrays();
        FileTree.delete(state.resolve("node"));
    }
}
