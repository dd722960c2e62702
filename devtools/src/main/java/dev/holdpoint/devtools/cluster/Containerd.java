package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A containerd of our own: own root, state, socket and CNI folders; the machine's own one is not touched. */
public final class Containerd {
    public static final String PAUSE_IMAGE = "localhost/pause:1";

    private static final String NAME = "containerd";

    private final Path root;
    private final Site site;
    private final NodeNetwork network;
    private final Daemons daemons;

    /** @param root where images stay between starts */
    public Containerd(Path root, NativeParts parts, NodeNetwork network) {
        this.root = root;
        this.site = parts.site();
        this.network = network;
        this.daemons = parts.daemons();
    }

    public Path socket() {
        return site.runFolder().resolve("containerd.sock");
    }

    public void start() {
        if (daemons.alive(NAME).isEmpty()) {
            Path configuration = TextFile.write(root.resolve("config.toml"), configuration());
            refuseOverlay();
            daemons.start(NAME, List.of("containerd", "--config", configuration.toString()), Map.of());
        }
        Wait.until("containerd answers on " + socket(), Duration.ofSeconds(30), () -> {
            if (daemons.alive(NAME).isEmpty()) {
                throw new ClusterTrouble(
                        "containerd ended; its last words:\n" + daemons.lastWords(NAME),
                        "See " + daemons.log(NAME) + ".");
            }
            return ctr("version").attempt().ok();
        });
    }

    /** The kernel does not stack the overlays of containers on another overlay, such as a container's root. */
    private void refuseOverlay() {
        try {
            if (Files.getFileStore(root).type().equals("overlay")) {
                throw new ClusterTrouble(
                        "containerd cannot store images in " + root + ", which is on an overlay file system",
                        "In a container, mount a volume and name it in HOLDPOINT_CACHE.");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot find the file system of " + root, e);
        }
    }

    /**
     * {@code restrict_oom_score_adj}: else runc says "can't get final child's PID from pipe: EOF" here. containerd 2 migrates
     * this version of the format, and its NRI plugin would take the socket of the machine's own containerd.
     */
    private String configuration() {
        return """
                version = 2
                root = "%1$s/root"
                state = "%2$s/containerd"
                disabled_plugins = ["io.containerd.internal.v1.opt"]
                [grpc]
                  address = "%3$s"
                [plugins."io.containerd.nri.v1.nri"]
                  disable = true
                [plugins."io.containerd.grpc.v1.cri"]
                  sandbox_image = "%4$s"
                  restrict_oom_score_adj = true
                  netns_mounts_under_state_dir = true
                  [plugins."io.containerd.grpc.v1.cri".cni]
                    bin_dir = "%5$s"
                    conf_dir = "%6$s"
                  [plugins."io.containerd.grpc.v1.cri".containerd]
                    snapshotter = "overlayfs"
                    default_runtime_name = "runc"
                    [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
                      runtime_type = "io.containerd.runc.v2"
                      [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
                        SystemdCgroup = false
                """.formatted(
                        root,
                        site.runFolder(),
                        socket(),
                        PAUSE_IMAGE,
                        NodeRequirements.pluginFolder(),
                        network.configurationFolder());
    }

    /** Ends every pod's processes and forgets the containers; the images stay. */
    public void stop() {
        if (daemons.alive(NAME).isPresent()) {
            for (String task : lines(ctr("tasks", "ls", "-q"))) {
                ctr("tasks", "kill", "--all", "--signal", "SIGKILL", task).attempt();
                ctr("tasks", "rm", "--force", task).attempt();
            }
            List<String> containers = lines(ctr("containers", "ls", "-q"));
            containers.forEach(container -> ctr("containers", "rm", container).attempt());
        }
        daemons.stop(NAME, Duration.ofSeconds(5));
    }

    /** Imports a tar and returns the digest under which it runs. */
    String importImage(Path tar, String name) {
        Path memory = root.resolve("imported/" + Digest.of(tar) + "-" + name.replace('/', '-'));
        Optional<String> known = TextFile.readIfThere(memory).filter(this::has);
        if (known.isPresent()) {
            return known.get();
        }
        String reference = new ImageImport(ctr().words()).run(tar.toString(), name);
        TextFile.write(memory, reference);
        return reference;
    }

    /** Gives an image a second name, such as the one that the sandbox wants. */
    void tag(String reference, String name) {
        ctr("images", "tag", "--force", reference, name).run();
    }

    public boolean has(String reference) {
        return lines(ctr("images", "ls", "-q")).contains(reference);
    }

    public void removeRunFolder() {
        ProcFs.mountsBelow(site.runFolder())
                .forEach(mount -> Command.of("umount", "-l", mount.toString()).run());
        FileTree.delete(site.runFolder());
    }

    public void makeRunFolder() {
        try {
            Files.createDirectories(site.runFolder());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + site.runFolder(), e);
        }
    }

    private Command ctr(String... words) {
        List<String> all = new ArrayList<>(List.of("ctr", "--address", socket().toString(), "--namespace", "k8s.io"));
        all.addAll(List.of(words));
        return Command.of(all).within(Duration.ofSeconds(20));
    }

    private static List<String> lines(Command command) {
        return command.attempt()
                .output()
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }
}
