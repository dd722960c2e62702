package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.PaperPods;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Whoever copied the token of an apply pod has it for as long as the pod is there. */
@ExtendWith(ClusterExtension.class)
class DeadPodTest {
    /** The API server remembers for ten seconds that a token was good. */
    private static final Duration REMEMBERED = Duration.ofSeconds(20);

    private static final String STATE = "/apis/holdpoint.dev/v1alpha1/namespaces/holdpoint-state/stackstates/mortal";

    @Test
    void a_token_dies_with_its_pod(TestCluster test) {
        Cast.of(test);
        test.stack("mortal");
        PaperPods pods = PaperPods.of(test);
        Pod run = pods.apply("mortal");
        KubernetesClient copied = pods.client(run);
        assertThat(copied.raw(STATE)).contains("mortal");

        pods.remove(run);
        Wait.until("the token of a pod that is gone is refused", REMEMBERED, () -> {
            try {
                copied.raw(STATE);
                return false;
            } catch (KubernetesClientException e) {
                return e.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED;
            }
        });
    }
}
