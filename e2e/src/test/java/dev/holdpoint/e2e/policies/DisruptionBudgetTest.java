package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.PaperPods;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The API server's answers to a node drain that finds an apply pod. */
@ExtendWith(ClusterExtension.class)
class DisruptionBudgetTest {
    @TempDir
    private Path folder;

    @Test
    void a_drain_waits_only_while_the_apply_runs(TestCluster test) throws IOException {
        test.stack("drained");
        PaperPods pods = PaperPods.of(test);
        Pod pod = pods.apply("drained");
        assertThat(evict(test, pod).ok()).as("before it has started").isTrue();

        for (String ready : List.of("True", "False")) {
            report(pods, pod, "Running", ready);
            assertThat(evict(test, pod).output())
                    .as("Ready is " + ready)
                    .contains("would violate the pod's disruption budget");
        }

        report(pods, pod, "Succeeded", "False");
        assertThat(evict(test, pod).ok()).as("after it has ended").isTrue();
    }

    private static void report(PaperPods pods, Pod pod, String phase, String ready) {
        pods.node(pod).resource(pod).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"status": {"phase": "%s", "conditions": [{"type": "Ready", "status": "%s"}]}}""".formatted(
                        phase, ready));
    }

    private Command.Result evict(TestCluster test, Pod pod) throws IOException {
        String name = pod.getMetadata().getName();
        Path eviction = Files.writeString(folder.resolve("eviction.json"), """
                {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s"}}""".formatted(name));
        return new Kubectl(test.kubectl(), test.cluster().adminKubeconfig())
                .attempt(
                        "create",
                        "--raw",
                        "/api/v1/namespaces/holdpoint-runs-apply/pods/" + name + "/eviction?dryRun=All",
                        "-f",
                        eviction.toString());
    }
}
