package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cluster as one k3s container. It outlives the command that started it, and is found again by a label that names
 * its state folder.
 *
 * @see <a href="https://docs.k3s.io/advanced#running-k3s-in-docker">Running K3s in Docker</a>
 */
public final class K3sCluster implements LocalCluster {
    public static final String IMAGE = "rancher/k3s:v1.36.3-k3s1";

    private static final String LABEL = "holdpoint.dev/cluster";
    private static final String TLS = "/var/lib/rancher/k3s/server/tls/";
    private static final int API = 6443;
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofSeconds(1);

    /** As on the native node. An imported image cannot be pulled again, so none is collected. */
    private static final List<String> KUBELET_FLAGS = List.of(
            "eviction-hard=memory.available<%1$s,nodefs.available<%2$s,imagefs.available<%2$s"
                    .formatted(Kubelet.FREE_MEMORY, Kubelet.FREE_DISK),
            "eviction-minimum-reclaim=nodefs.available=%1$s,imagefs.available=%1$s".formatted(Kubelet.FREE_DISK),
            "image-gc-high-threshold=100",
            "fail-cgroupv1=false");

    /** On an encrypted Btrfs, the kubelet starts only if it finds the file system's device here. */
    private static final Path DEVICE_MAPPER = Path.of("/dev/mapper");

    private final Path state;
    private final String name;
    private final Progress progress;
    private final String docker;

    /** @param docker the program that reaches the container */
    public K3sCluster(Cache cache, String name, Progress progress, String docker) {
        this.docker = docker;
        this.state = cache.folder("clusters", name);
        this.name = name;
        this.progress = progress;
    }

    @Override
    public String provider() {
        return "k3s";
    }

    @Override
    public void up(ClusterInstallation installation) {
        if (!status().running()) {
            ContainerEngine.trouble(docker, IMAGE).ifPresent(why -> {
                throw new ClusterTrouble(
                        "k3s cannot run here: " + why, "Start Docker Engine, or take --cluster=native.");
            });
            progress.step("starting k3s", this::start);
        }
        installation.surround(this);
        installation.prepare(this);
    }

    /** A container that a reboot has stopped keeps its data, and is started again. */
    private void start() {
        container().ifPresentOrElse(id -> docker("start", id).run(), this::create);
        awaitNode();
        fetchAuthorities();
    }

    private void create() {
        forgetContainer();
        List<String> words = new ArrayList<>(List.of(
                "run",
                "--detach",
                "--privileged",
                "--label=" + label(),
                "--hostname=holdpoint",
                "--tmpfs=/run",
                "--tmpfs=/var/run",
                "--publish=127.0.0.1:" + port() + ":" + API));
        if (Files.isDirectory(DEVICE_MAPPER)) {
            words.add("--volume=" + DEVICE_MAPPER + ":" + DEVICE_MAPPER + ":ro");
        }
        // As on the native cluster, pods reach the Git server on any port. The add-ons would only pull more images.
        words.addAll(List.of(
                IMAGE,
                "server",
                "--disable-network-policy",
                "--disable=traefik,metrics-server,servicelb,local-storage"));
        KUBELET_FLAGS.forEach(flag -> words.add("--kubelet-arg=" + flag));
        docker(words.toArray(String[]::new)).run();
    }

    private void awaitNode() {
        String id = running();
        boolean ready = Wait.quietly(LIMIT, POLL, () -> {
            if (pid(id) == 0) {
                throw failure("k3s ended", id);
            }
            return kubectl("wait", "--for=condition=Ready", "node", "--all", "--timeout=0")
                    && kubectl("get", "serviceaccount", "default");
        });
        if (!ready) {
            throw failure("the node of k3s is not ready after " + Progress.words(LIMIT), id);
        }
    }

    private ClusterTrouble failure(String seen, String id) {
        return new ClusterTrouble(
                seen + "; the end of its log:\n"
                        + docker("logs", "--tail=20", id).attempt().output().stripTrailing(),
                "See `docker logs " + id + "`. To start anew, run ./holdpoint dev down --name=" + name);
    }

    public void fetchAuthorities() {
        fetch("client-ca.crt", "pki/ca.crt");
        fetch("client-ca.key", "pki/ca.key");
        fetch("server-ca.crt", "pki/server-ca.crt");
    }

    private void fetch(String file, String copy) {
        TextFile.secret(state.resolve(copy), exec("cat", TLS + file).run());
    }

    @Override
    public void down() {
        container()
                .ifPresent(id -> progress.step(
                        "stopping k3s",
                        () -> docker("rm", "--force", "--volumes", id).run()));
        forgetContainer();
    }

    /** The servers beside the cluster have certificates of its authority, so they end with it. */
    private void forgetContainer() {
        Daemons guests = new Daemons(state.resolve("guests"));
        guests.names().forEach(guest -> guests.stop(guest, Duration.ZERO));
        guests.stopStrays();
        List.of("kubeconfigs", "pki", "guests", "port").forEach(part -> FileTree.delete(state.resolve(part)));
    }

    @Override
    public ClusterStatus status() {
        Optional<String> id = container();
        long pid = id.map(this::pid).orElse(0L);
        boolean ready =
                pid != 0 && Files.exists(state.resolve("pki/server-ca.crt")) && kubectl("get", "--raw", "/readyz");
        return new ClusterStatus(ready, id.isEmpty() ? List.of() : List.of(new ClusterStatus.Part("k3s", pid)));
    }

    /** 0 if the container is stopped. */
    private long pid(String id) {
        Command.Result result =
                docker("inspect", "--format", "{{.State.Pid}}", id).attempt();
        return result.ok() ? Long.parseLong(result.output().strip()) : 0;
    }

    private boolean kubectl(String... words) {
        List<String> all = new ArrayList<>(exec("kubectl").words());
        all.addAll(List.of(words));
        return Command.of(all).attempt().ok();
    }

    @Override
    public Pods pods() {
        return new Pods.Run();
    }

    @Override
    public Path adminKubeconfig() {
        return kubeconfig(ClientIdentity.of("holdpoint-admin", "system:masters"));
    }

    @Override
    public Path kubeconfig(ClientIdentity who) {
        String file = "client-" + who.user().replaceAll("[^A-Za-z0-9-]+", "-");
        return Kubeconfig.write(
                state.resolve("kubeconfigs").resolve(file),
                apiServer(),
                state.resolve("pki/server-ca.crt"),
                who.user(),
                authority().client(file, who));
    }

    @Override
    public Path kubeconfig(Path file, String token) {
        return Kubeconfig.write(file, apiServer(), state.resolve("pki/server-ca.crt"), token);
    }

    @Override
    public URI apiServer() {
        return URI.create("https://127.0.0.1:" + port());
    }

    /** The gateway of the container's network: on Linux an address of this machine. */
    @Override
    public String nodeAddress() {
        return docker("inspect", "--format", "{{range .NetworkSettings.Networks}}{{.Gateway}}{{end}}", running())
                .run()
                .strip();
    }

    /** k3s's own authority for clients: what it signs, k3s believes. */
    @Override
    public Authority authority() {
        return new Authority(state.resolve("pki"));
    }

    @Override
    public String importImage(Path tar, String image) {
        String inside = "/tmp/" + tar.getFileName();
        docker("cp", tar.toString(), running() + ":" + inside).run();
        String reference = new ImageImport(exec("ctr", "-n", "k8s.io").words()).run(inside, image);
        exec("rm", inside).run();
        return reference;
    }

    @Override
    public void restartApiServer(Runnable whileAway) {
        String container = running();
        docker("kill", container).run();
        whileAway.run();
        docker("start", container).run();
        Wait.until("k3s answers again", LIMIT, () -> status().running());
    }

    private Optional<String> container() {
        Command.Result found = docker("ps", "--quiet", "--no-trunc", "--all", "--filter", "label=" + label())
                .attempt();
        return found.ok()
                ? found.output().lines().filter(line -> !line.isBlank()).findFirst()
                : Optional.empty();
    }

    private String label() {
        return LABEL + "=" + state;
    }

    private String running() {
        return container()
                .orElseThrow(
                        () -> new ClusterTrouble("the k3s cluster " + name + " does not run", "Start it: dev up."));
    }

    private Command exec(String... words) {
        String[] all = new String[words.length + 2];
        all[0] = "exec";
        all[1] = running();
        System.arraycopy(words, 0, all, 2, words.length);
        return docker(all);
    }

    private Command docker(String... words) {
        String[] all = new String[words.length + 1];
        all[0] = docker;
        System.arraycopy(words, 0, all, 1, words.length);
        return Command.of(all).withUserEnvironment().within(LIMIT);
    }

    /** A free port of this machine, chosen once. */
    private int port() {
        Path file = state.resolve("port");
        return Integer.parseInt(TextFile.readIfThere(file).orElseGet(() -> {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                String port = Integer.toString(socket.getLocalPort());
                TextFile.write(file, port);
                return port;
            } catch (IOException e) {
                throw new UncheckedIOException("this machine has no free port", e);
            }
        }));
    }
}
