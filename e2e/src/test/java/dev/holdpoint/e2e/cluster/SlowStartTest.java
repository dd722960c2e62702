package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.Wait;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** On a busy machine an API server may take longer to start than the controller manager waits for one. */
class SlowStartTest {
    private static final String API_SERVER = "kube-apiserver";

    /** The controller manager gives up after ten seconds. */
    private static final Duration LONGER = Duration.ofSeconds(14);

    @Test
    void a_cluster_whose_api_server_starts_slowly_has_controllers_all_the_same() throws InterruptedException {
        ClusterExtension.trouble(false).ifPresent(why -> assumeTrue(false, why));
        Thread slow = Thread.startVirtualThread(SlowStartTest::holdTheApiServerUp);
        try (BareCluster bare = BareCluster.start()) {
            slow.join();
            NativeCluster cluster = bare.cluster();
            Command.of(
                            cluster.kubectl().toString(),
                            "--kubeconfig=" + cluster.adminKubeconfig(),
                            "wait",
                            "--for=create",
                            "serviceaccount/default",
                            "--timeout=30s")
                    .run();
            assertThat(cluster.status().running()).isTrue();
        }
    }

    private static void holdTheApiServerUp() {
        Daemons daemons = new Daemons(Cache.ofThisMachine().folder("clusters", OwnClusters.name("bare")));
        Wait.until(
                "the API server was started",
                Duration.ofMinutes(1),
                () -> daemons.alive(API_SERVER).isPresent());
        String pid = Long.toString(daemons.alive(API_SERVER).orElseThrow());
        Command.of("kill", "-STOP", pid).run();
        Wait.quietly(LONGER, LONGER, () -> false);
        Command.of("kill", "-CONT", pid).run();
    }
}
