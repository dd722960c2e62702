package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster as processes of this machine: a control plane (see {@link GoTools}) and at most one {@link ClusterNode}.
 * All its state is in one folder of the cache; see {@link Site} for addresses.
 */
public final class NativeCluster implements LocalCluster {
    private final Path state;
    private final Progress progress;
    private final Pods pods;
    private final Site site;
    private final Authority authority;
    private final Daemons daemons;
    private final GoTools tools;
    private final ControlPlane controlPlane;
    private final ContainerNode containers;
    private final ProcessNode processes;

    /**
     * What a cluster is made from.
     *
     * @param files the API server's own files, in the static profile
     * @param pods whether it gets a node
     * @param controlPlane a module of {@code devtools/tools} to build Kubernetes from; empty for the default
     */
    public record Options(
            Path projectRoot,
            Cache cache,
            String name,
            Progress progress,
            Optional<ServerFiles> files,
            Pods pods,
            Optional<String> controlPlane) {

        /** With a node where this machine can run one. */
        public static Options of(Path projectRoot, Cache cache, String name, Progress progress) {
            return new Options(
                    projectRoot, cache, name, progress, Optional.empty(), NodeRequirements.probe(), Optional.empty());
        }

        /** With a process node, which needs no privilege. */
        public static Options withProcessNode(Path projectRoot, Cache cache, String name, Progress progress) {
            Pods pods = ProcessNode.pods(cache.folder("clusters", name));
            return new Options(projectRoot, cache, name, progress, Optional.empty(), pods, Optional.empty());
        }

        /** The API server alone. */
        public Options withoutNode(String reason) {
            return new Options(projectRoot, cache, name, progress, files, new Pods.DoNotRun(reason), controlPlane);
        }

        /** The API server alone, with its own files beside it. */
        public Options with(ServerFiles own) {
            return new Options(projectRoot, cache, name, progress, Optional.of(own), pods, controlPlane);
        }

        /** On another Kubernetes than the usual one. */
        public Options on(String module) {
            return new Options(projectRoot, cache, name, progress, files, pods, Optional.of(module));
        }
    }

    /**
     * Files beside the API server, which no request reaches.
     *
     * @param admission AdmissionConfiguration
     * @param authorization AuthorizationConfiguration
     */
    public record ServerFiles(Path admission, Path authorization) {}

    public NativeCluster(Options options) {
        this.state = options.cache().folder("clusters", options.name());
        this.progress = options.progress();
        this.pods = options.pods();
        this.site = Site.of(state, pods instanceof Pods.Run);
        this.authority = new Authority(state.resolve("pki"));
        this.daemons = new Daemons(state);
        this.tools =
                new GoTools(options.projectRoot(), options.cache(), progress, options.controlPlane(), Conda.find());
        NativeParts parts = new NativeParts(state, site, authority, daemons, tools);
        this.controlPlane = new ControlPlane(parts, authority, options.files());
        this.containers = new ContainerNode(parts, options.cache());
        this.processes = new ProcessNode(parts);
    }

    private Optional<ClusterNode> node() {
        return switch (pods) {
            case Pods.Run() -> Optional.of(containers);
            case Pods.AsProcesses unused -> Optional.of(processes);
            case Pods.DoNotRun unused -> Optional.empty();
        };
    }

    @Override
    public String provider() {
        return pods instanceof Pods.AsProcesses ? "processes" : "native";
    }

    @Override
    public void up(ClusterInstallation installation) {
        exclusively(() -> {
            if (status().running()) {
                installation.surround(this);
                installation.prepare(this);
                return;
            }
            if (daemons.names().stream().anyMatch(name -> daemons.alive(name).isEmpty())) {
                progress.say("cleaning up after an interrupted run");
                stopAll();
            }
            if (site.onOwnAddress() != pods instanceof Pods.Run) {
                throw new ClusterTrouble(
                        "the cluster in " + state + " was started " + (site.onOwnAddress() ? "with" : "without")
                                + " containers",
                        "Stop it first: ./holdpoint dev down --name=" + state.getFileName());
            }
            // Stopping removes the record, and later commands find the cluster by it.
            site.recordIn(state);
            GoTool.OF_A_CLUSTER.forEach(tools::binary);
            Runnable start = () -> Beside.run(() -> installation.surround(this), controlPlane::start);
            switch (pods) {
                case Pods.Run() -> startWithNode(containers, start, installation);
                case Pods.AsProcesses unused -> startWithNode(processes, start, installation);
                case Pods.DoNotRun(String reason) -> {
                    progress.step("starting the control plane", start);
                    progress.say("no pods here: " + reason);
                    installation.prepare(this);
                }
            }
        });
    }

    private void startWithNode(ClusterNode node, Runnable startControlPlane, ClusterInstallation installation) {
        node.install(progress);
        progress.step("starting the control plane", () -> Beside.run(() -> node.prepare(progress), startControlPlane));
        Beside.run(
                () -> installation.prepare(this),
                () -> progress.step("starting the node", () -> node.start(adminKubeconfig())));
    }

    /** Lasts until {@link #down}, which removes the firewall rules. */
    public void enforceNetworkPolicies() {
        containers.enforceNetworkPolicies(adminKubeconfig(), progress);
    }

    @Override
    public void down() {
        exclusively(() -> progress.step("stopping the cluster", this::stopAll));
    }

    /** In this order: nobody must start a pod while pods end, and the API server must end before etcd. */
    private void stopAll() {
        // Servers that were started beside the cluster, such as Git: when one dies, the cluster lives on.
        Daemons guests = new Daemons(state.resolve("guests"));
        guests.names().forEach(guest -> guests.stop(guest, Duration.ZERO));
        guests.stopStrays();
        (site.onOwnAddress() ? containers : processes).stop();
        controlPlane.stop();
        daemons.names().forEach(name -> daemons.stop(name, Duration.ofSeconds(5)));
        daemons.stopStrays();
        if (site.onOwnAddress()) {
            containers.restoreMachine();
        }
        Stream.of("etcd", "pod-logs", "kubeconfigs", "logs", "guests", "ports")
                .map(state::resolve)
                .forEach(FileTree::delete);
        FileTree.delete(state.resolve("site"));
    }

    @Override
    public ClusterStatus status() {
        List<ClusterStatus.Part> parts = daemons.names().stream()
                .map(name -> new ClusterStatus.Part(name, daemons.alive(name).orElse(0L)))
                .toList();
        boolean nodeComplete = node().stream()
                .flatMap(node -> node.daemons().stream())
                .allMatch(name -> daemons.alive(name).isPresent());
        boolean running = nodeComplete
                && !parts.isEmpty()
                && parts.stream().allMatch(ClusterStatus.Part::alive)
                && controlPlane.ready();
        return new ClusterStatus(running, parts);
    }

    @Override
    public Pods pods() {
        return pods;
    }

    @Override
    public Path adminKubeconfig() {
        return kubeconfig(ClientIdentity.of("holdpoint-admin", "system:masters"));
    }

    /** What the API server writes down of each request, one JSON object a line. */
    public Path auditLog() {
        return controlPlane.auditLog();
    }

    @Override
    public synchronized Path kubeconfig(ClientIdentity who) {
        String file = "client-" + who.user().replaceAll("[^A-Za-z0-9-]+", "-");
        return Kubeconfig.write(
                state.resolve("kubeconfigs").resolve(file),
                site.api(),
                authority.certificateFile(),
                who.user(),
                authority.client(file, who));
    }

    @Override
    public Path kubeconfig(Path file, String token) {
        return Kubeconfig.write(file, site.api(), authority.certificateFile(), token);
    }

    @Override
    public URI apiServer() {
        return site.api();
    }

    @Override
    public String nodeAddress() {
        return site.nodeAddress();
    }

    @Override
    public int port(int usual) {
        return site.onOwnAddress() ? usual : new LoopbackPorts(state.resolve("ports")).of(usual);
    }

    @Override
    public Authority authority() {
        return authority;
    }

    @Override
    public String importImage(Path tar, String name) {
        return switch (pods) {
            case Pods.Run() -> containers.importImage(tar, name);
            case Pods.AsProcesses unused ->
                throw new ClusterTrouble(
                        "a process node cannot run the image " + name, "Use a cluster with containers.");
            case Pods.DoNotRun(String reason) ->
                throw new ClusterTrouble("no image can be imported, since no pods run here: " + reason, reason);
        };
    }

    @Override
    public void restartApiServer(Runnable whileAway) {
        controlPlane.restartApiServer(whileAway);
    }

    /** Restarts the controller manager and the scheduler, which then sign in with these bearer tokens. */
    public void restartControllersWithTokens(String ofControllerManager, String ofScheduler) {
        controlPlane.restartWithTokens(ofControllerManager, ofScheduler);
    }

    /** The {@code kubectl} for this cluster. */
    public Path kubectl() {
        return tools.binary(GoTool.KUBECTL);
    }

    private void exclusively(Runnable work) {
        Path file = state.resolve("lock");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null) {
                throw new ClusterTrouble(
                        "another process is starting or stopping this cluster (lock " + file + ")",
                        "Wait for it to finish, then run the command again.");
            }
            work.run();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot lock " + file, e);
        }
    }
}
