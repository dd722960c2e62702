package dev.holdpoint.cli.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.testing.KubeServer;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PodReadinessTest {
    private final KubeServer kube = new KubeServer();
    private final List<String> chart = new ArrayList<>();

    @AfterEach
    void close() {
        kube.close();
    }

    /** All roles are starting, and the attestor's pod waits for this reason. */
    private void await(int updated, int restarts, String reason, String message) {
        for (String role : List.of("operator", "attestor", "canary", "retention")) {
            deploy("holdpoint-system", role, "updatedReplicas: " + updated);
        }
        kube.client().resource("""
            apiVersion: v1
            kind: Pod
            metadata: {name: attestor-1, namespace: holdpoint-system, labels: {app.kubernetes.io/name: attestor}}
            status:
              containerStatuses:
              - {name: main, restartCount: %d, state: {waiting: {reason: %s, message: '%s'}}}
            """.formatted(restarts, reason, message)).create();
        new ProgressLog(Cli.terminal(new StringWriter()), Duration.ZERO).await(readiness()::obstacle);
    }

    private void deploy(String namespace, String name, String status) {
        String deployment = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: %s, namespace: %s}
            spec: {replicas: 1}
            status: {observedGeneration: 1, %s}
            """.formatted(name, namespace, status);
        kube.client().resource(deployment).create();
        chart.add(deployment);
    }

    private PodReadiness readiness() {
        return new PodReadiness(kube.client(), RenderedChart.parse(String.join("---\n", chart)));
    }

    @Test
    void the_console_counts_if_the_chart_has_it() {
        deploy("holdpoint-system", "operator", "replicas: 1, updatedReplicas: 1, readyReplicas: 1");
        assertThat(readiness().obstacle()).isEmpty();

        deploy("holdpoint-console", "console", "replicas: 1, updatedReplicas: 1");
        kube.client().resource("""
            apiVersion: v1
            kind: Pod
            metadata: {name: console-1, namespace: holdpoint-console, labels: {app.kubernetes.io/name: console}}
            status:
              containerStatuses:
              - {name: console, restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}}
            """).create();

        Obstacle obstacle = readiness().obstacle().orElseThrow();
        assertThat(obstacle.why()).startsWith("the console keeps crashing");
        assertThat(obstacle.remedy()).contains("kubectl logs -n holdpoint-console console-1 -c console");
    }

    @ParameterizedTest
    @CsvSource({
        "0, InvalidImageName, invalid reference format, `image` in values.yaml",
        "0, ErrImageNeverPull, is not present with pull policy of Never, `image` in values.yaml",
        "0, ErrImagePull, failed to resolve reference: not found, `image` in values.yaml",
        "0, ImagePullBackOff, 401 Unauthorized, `image` in values.yaml",
        "3, CrashLoopBackOff, back-off 40s, kubectl logs -n holdpoint-system attestor-1 -c main"
    })
    void a_lasting_fault_stops_at_once(int restarts, String reason, String message, String remedy) {
        assertThatThrownBy(() -> await(1, restarts, reason, message))
                .hasMessageStartingWith("the attestor ")
                .hasMessageContaining(remedy);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, ErrImagePull, 429 Too Many Requests",
        "1, 0, CreateContainerConfigError, secret attestor-git not found",
        "1, 1, CrashLoopBackOff, back-off 10s",
        "0, 0, InvalidImageName, a pod of the previous installation"
    })
    void a_fault_that_may_pass_waits_for_the_time_limit(int updated, int restarts, String reason, String message) {
        assertThatThrownBy(() -> await(updated, restarts, reason, message)).hasMessageStartingWith("not ready after");
    }
}
