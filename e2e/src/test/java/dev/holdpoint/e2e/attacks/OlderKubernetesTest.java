package dev.holdpoint.e2e.attacks;

import dev.holdpoint.e2e.cluster.TestCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The rules as objects of the API, on the oldest Kubernetes that is tried. */
@EnabledIfSystemProperty(
        named = "holdpoint.full",
        matches = "true",
        disabledReason = "an API server of an older Kubernetes is built: --full")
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
