package dev.holdpoint.e2e.attacks;

import dev.holdpoint.e2e.cluster.TestCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** The rules as objects of the API, on the oldest Kubernetes that is tried. */
class OlderKubernetesTest implements AttackSuite {
    private static TestCluster cluster;
    private static AttackSetup scene;

    @BeforeAll
    static void start() {
        cluster = TestCluster.onOlderKubernetes();
        scene = AttackSetup.open(cluster);
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public AttackSetup scene() {
        return scene;
    }
}
