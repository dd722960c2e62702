package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.admission.policy.ControlPlaneUsers;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.cli.doctor.ControlPlaneNames;
import dev.holdpoint.cli.doctor.DoctorChecks;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.BareCluster;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A control plane like Gardener's: the real controller manager and scheduler run as service accounts. The node has no kubelet. */
class ServiceAccountControlPlaneTest {
    private static final String ACCOUNT = ServiceAccountControlPlane.ACCOUNT;
    private static final String IMAGE = "holdpoint@sha256:" + "1".repeat(64);
    private static final PolicyValues VALUES = Release.values(List.of(IMAGE), "a".repeat(64), "secrets", "");

    private BareCluster bare;
    private Kubectl admin;

    @Test
    void audit_harms_no_workload_and_doctor_finds_the_names_that_enforce_needs() throws IOException {
        ClusterExtension.trouble(false).ifPresent(why -> assumeTrue(false, why));
        try (BareCluster started = BareCluster.start();
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(Config.fromKubeconfig(
                                started.cluster().adminKubeconfig().toFile()))
                        .build()) {
            bare = started;
            admin = new Kubectl(bare.cluster().kubectl(), bare.cluster().adminKubeconfig());
            ServiceAccountControlPlane.grant(admin);
            addNode();

            install(VALUES.with(Hardening.Audit));
            aDeploymentGetsItsPod("in-audit");
            addWebhook();
            assertThat(doctor(client))
                    .anyMatch(line -> line.contains(ACCOUNT + "kube-controller-manager has the role")
                            && line.contains("`controllerManagers`"))
                    .anyMatch(line ->
                            line.contains(ACCOUNT + "kube-scheduler has the role") && line.contains("`schedulers`"))
                    .anyMatch(line -> line.matches(
                            "cluster hardening is in Audit.*do not set `hardening: Enforce`.* requests by T1.*"))
                    .anyMatch(line -> line.startsWith("the webhook mesh may rewrite"));

            ControlPlaneUsers found = ControlPlaneNames.find(client);
            assertThat(found)
                    .isEqualTo(new ControlPlaneUsers(
                            List.of(ACCOUNT + "kube-controller-manager"), List.of(ACCOUNT + "kube-scheduler")));
            install(VALUES.with(found));
            aDeploymentGetsItsPod("enforced");
            holdpointGetsItsPods();
            assertThat(doctor(client))
                    .contains("cluster hardening is enforced ")
                    .noneMatch(line -> line.contains("has the role"));
        }
    }

    /** A controller manager asks for its controllers' tokens when it starts, so it starts after the policies are in force. */
    private void install(PolicyValues values) {
        new Release(bare.root(), bare.cluster().kubectl(), bare.cluster(), values).install();
        Wait.until(
                "T1 is in " + values.hardening(),
                Duration.ofSeconds(30),
                () -> admin.attempt("create", "token", "job-controller", "-n", "kube-system")
                                .ok()
                        == (values.hardening() == Hardening.Audit));
        ServiceAccountControlPlane.restart(bare.cluster(), admin);
    }

    private void addNode() {
        admin.applyText("apiVersion: v1\nkind: Node\nmetadata: {name: only}\n");
        admin.run("patch", "node", "only", "--subresource=status", "--type=merge", "-p", """
        {"status": {"allocatable": {"cpu": "64", "memory": "256Gi", "ephemeral-storage": "1Ti", "pods": "100"}}}""");
    }

    private void addWebhook() {
        admin.applyText("""
        apiVersion: admissionregistration.k8s.io/v1
        kind: MutatingWebhookConfiguration
        metadata: {name: mesh}
        webhooks:
        - name: mesh.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {namespace: default, name: mesh}}
          rules: [{apiGroups: [''], apiVersions: [v9], operations: [CREATE], resources: [pods]}]
        """);
    }

    private void aDeploymentGetsItsPod(String name) {
        admin.run("create", "deployment", name, "--image=localhost/nothing");
        awaitScheduled("default", "app=" + name, 1);
    }

    private void holdpointGetsItsPods() throws IOException {
        String text = Files.readString(bare.root().resolve("manifests/base/deployments.yaml"));
        for (Map.Entry<String, String> value : Map.of(
                        "image",
                        IMAGE,
                        "pullPolicy",
                        "Never",
                        "rosterPin",
                        VALUES.rosterPin(),
                        "keys",
                        "secrets",
                        "statesKey",
                        "",
                        "standbyStacks",
                        "0",
                        "custodyMegabytes",
                        "200")
                .entrySet()) {
            text = text.replace("${" + value.getKey() + "}", value.getValue());
        }
        new Kubectl(bare.cluster().kubectl(), bare.cluster().kubeconfig(Release.INSTALLER)).applyText(text);
        awaitScheduled("holdpoint-system", "app.kubernetes.io/name in (operator,attestor,canary,retention)", 4);
    }

    /** Without a kubelet the node counts as not ready after a while, so it is made ready at each look. */
    private void awaitScheduled(String namespace, String selector, int pods) {
        Wait.until("the pods with " + selector + " have a node", Duration.ofMinutes(3), () -> {
            admin.run("patch", "node", "only", "--subresource=status", "--type=merge", "-p", """
        {"status": {"conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": "%s"}]}}""".formatted(
                            Instant.now().truncatedTo(ChronoUnit.SECONDS)));
            return admin.run(
                                    "get",
                                    "pods",
                                    "-n",
                                    namespace,
                                    "-l",
                                    selector,
                                    "--field-selector=spec.nodeName=only",
                                    "-o",
                                    "name")
                            .lines()
                            .count()
                    >= pods;
        });
    }

    private static List<String> doctor(KubernetesClient client) {
        return new DoctorChecks(client, Clock.systemUTC())
                .findings().stream()
                        .map(finding -> finding.what() + " " + finding.remedy().orElse(""))
                        .toList();
    }
}
