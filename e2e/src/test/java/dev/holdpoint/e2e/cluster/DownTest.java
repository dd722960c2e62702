package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Containerd;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.ProcFs;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.Site;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.git.GitServerMain;
import dev.holdpoint.devtools.git.GitSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A machine after {@code dev down} is as it was before {@code dev up}. */
@NeedsPods
@ExtendWith(ClusterExtension.class)
class DownTest {
    private static final Path INTERFACES = Path.of("/sys/class/net");

    private final Cache cache = Cache.ofThisMachine();
    private final String name = OwnClusters.name("down");
    private final Path state = cache.folder("clusters", name);
    private final Path guests = state.resolve("guests");

    @Test
    void a_cluster_that_was_stopped_leaves_no_process_mount_interface_or_address() {
        Set<String> before = ends();
        NativeCluster cluster = ClusterExtension.alone(cache, () -> {
            NativeCluster one = ClusterExtension.named(name, cache, new Progress(System.err, cache));
            one.up();
            return one;
        });
        String address = " " + cluster.nodeAddress() + "/";
        Path run = Site.of(state, true).runFolder();
        Path bridge = INTERFACES.resolve(Site.of(state, true).bridge());
        try {
            serveGit(cluster);
            runOnePod(cluster);
            assertThat(processesOf(guests)).isTrue();
            assertThat(processesOf(state)).isTrue();
            assertThat(ProcFs.mountsBelow(state)).isNotEmpty();
            assertThat(ProcFs.mountsBelow(run)).isNotEmpty();
            assertThat(bridge).exists();
            assertThat(addresses()).contains(address);
        } finally {
            cluster.down();
        }

        assertThat(processesOf(guests)).isFalse();
        assertThat(processesOf(state)).isFalse();
        assertThat(ProcFs.mountsBelow(state)).isEmpty();
        assertThat(ProcFs.mountsBelow(run)).isEmpty();
        assertThat(run).doesNotExist();
        assertThat(addresses()).doesNotContain(address);
        assertThat(bridge).doesNotExist();
        // A pod of another cluster that is just being started has one for a moment.
        Wait.until("no pod's end of a wire is left", Duration.ofSeconds(20), () -> before.containsAll(ends()));
        FileTree.delete(state);
    }

    /** As {@code dev up} starts it: a server beside the cluster, which outlives the command. */
    private void serveGit(NativeCluster cluster) {
        Path site = state.resolve("git");
        GitSite.make(site, "main", cluster.authority(), List.of(cluster.nodeAddress()));
        GitServerMain.start(new Daemons(guests), site, 0, cluster.nodeAddress());
    }

    /** Without one there is neither a bridge nor a mount that could be left. */
    private static void runOnePod(NativeCluster cluster) {
        kubectl(cluster, "wait", "--for=create", "serviceaccount/default", "--timeout=60s");
        kubectl(cluster, "run", "one", "--image=" + Containerd.PAUSE_IMAGE, "--image-pull-policy=Never");
        kubectl(cluster, "wait", "--for=condition=Ready", "pod/one", "--timeout=120s");
    }

    private static void kubectl(NativeCluster cluster, String... words) {
        List<String> all = new ArrayList<>(List.of(
                cluster.kubectl().toString(),
                "--kubeconfig",
                cluster.adminKubeconfig().toString()));
        all.addAll(List.of(words));
        Command.of(all).within(Duration.ofMinutes(3)).run();
    }

    private static boolean processesOf(Path daemons) {
        return !ProcFs.withEnvironment("HOLDPOINT_CLUSTER_STATE=" + daemons).isEmpty();
    }

    private static String addresses() {
        return Command.of("ip", "-o", "addr", "show", "dev", "lo").run();
    }

    /** Virtual interfaces that hang on no bridge. */
    private static Set<String> ends() {
        try (Stream<Path> all = Files.list(INTERFACES)) {
            return all.filter(path -> !Files.exists(path.resolve("master")))
                    .map(path -> path.getFileName().toString())
                    .filter(name -> name.startsWith("veth"))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
