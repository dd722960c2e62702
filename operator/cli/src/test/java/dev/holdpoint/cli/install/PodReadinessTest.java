package dev.holdpoint.cli.install;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.testing.KubeServer;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PodReadinessTest {
    private final KubeServer kube = new KubeServer();

    @AfterEach
    void close() {
        kube.close();
    }

    /** All roles are starting, and the attestor's pod waits for this reason. */
    private void await(int updated, int restarts, String reason, String message) {
        for (String role : List.of("operator", "attestor", "canary", "retention")) {
            kube.client().resource("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %s, namespace: holdpoint-system}
                spec: {replicas: 1}
                status: {observedGeneration: 1, updatedReplicas: %d}
                """.formatted(role, updated)).create();
        }
        kube.client().resource("""
            apiVersion: v1
            kind: Pod
            metadata: {name: attestor-1, namespace: holdpoint-system, labels: {app.kubernetes.io/name: attestor}}
            status:
              containerStatuses:
              - {name: main, restartCount: %d, state: {waiting: {reason: %s, message: '%s'}}}
            """.formatted(restarts, reason, message)).create();
        new ProgressLog(Cli.terminal(new StringWriter()), Duration.ZERO)
                .await(new PodReadiness(kube.client())::obstacle);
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
