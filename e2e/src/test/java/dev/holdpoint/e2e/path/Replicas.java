package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.PodProcesses;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The pods of the operator and the attestor, and their leaders. */
record Replicas(TestInstallation place) {
    static final List<String> ROLES = List.of("operator", "attestor");

    private static final String SYSTEM = "holdpoint-system";

    KubernetesClient installer() {
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(
                        place.cluster().kubeconfig(Release.INSTALLER).toFile()))
                .build();
    }

    /** Returns at once. */
    void request(int count) {
        try (KubernetesClient installer = installer()) {
            ROLES.forEach(role -> installer
                    .apps()
                    .deployments()
                    .inNamespace(SYSTEM)
                    .withName(role)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": " + count + "}}"));
        }
    }

    /** Returns when each role has exactly so many pods, all of them ready. */
    void scale(int count) {
        request(count);
        TestInstallation.until(
                () -> "each role has " + count + " ready pods" + RoleLogs.tail(place.admin()),
                () -> ROLES.stream().allMatch(role -> areReady(role, count)));
    }

    boolean areReady(String role, int count) {
        List<Pod> pods = pods(role);
        return pods.size() == count && pods.stream().allMatch(Readiness::isPodReady);
    }

    List<Pod> pods(String role) {
        return place.admin()
                .pods()
                .inNamespace(SYSTEM)
                .withLabel("app.kubernetes.io/name", role)
                .list()
                .getItems();
    }

    /** The name of the pod that holds the role's Lease; empty if none does. */
    String leader(String role) {
        return Optional.ofNullable(lease(role))
                .map(lease -> lease.getSpec().getHolderIdentity())
                .orElse("");
    }

    /** Null before the first election. */
    Lease lease(String role) {
        return place.admin()
                .leases()
                .inNamespace(SYSTEM)
                .withName("holdpoint-" + role)
                .get();
    }

    /** The peak resident memory of a role's process, which must never have restarted. */
    long peakMegabytes(String role) throws IOException {
        Pod pod = pods(role).getFirst();
        assertThat(pod.getStatus().getContainerStatuses())
                .as(role + " never restarted")
                .allMatch(it -> it.getRestartCount() == 0);
        ProcessHandle process = Crash.processesOf(pod).stream()
                .filter(it -> PodProcesses.commandLine(it).strip().endsWith(" " + role))
                .findFirst()
                .orElseThrow();
        return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
                .sum();
    }

    String log(String role, String pod) {
        return place.admin()
                .pods()
                .inNamespace(SYSTEM)
                .withName(pod)
                .inContainer(role)
                .getLog();
    }
}
