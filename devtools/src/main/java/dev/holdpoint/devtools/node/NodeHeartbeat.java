package dev.holdpoint.devtools.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;

/** Registers the node, and renews its Lease. Without that, the node controller would evict its pods. */
record NodeHeartbeat(KubernetesClient client, String name) {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int LEASE_SECONDS = 40;

    /** No limit is enforced, and pods use a fraction of their requests. So every pod fits. */
    private static final Map<String, Quantity> CAPACITY = Map.of(
            "cpu", new Quantity("1k"),
            "memory", new Quantity("1Ti"),
            "ephemeral-storage", new Quantity("1Ti"),
            "pods", new Quantity("110"));

    void run() throws InterruptedException {
        while (true) {
            try {
                beat();
            } catch (KubernetesClientException e) {
                System.err.println("node=" + name + " heartbeat failed: " + e.getMessage());
            }
            Thread.sleep(INTERVAL);
        }
    }

    private void beat() {
        Node known = client.nodes().withName(name).get();
        if (known == null) {
            client.resource(node()).create();
        } else if (!Readiness.isNodeReady(known)) {
            // The machine was suspended for longer than the Lease lasts.
            known.setStatus(node().getStatus());
            client.resource(known).updateStatus();
        }
        client.resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-node-lease")
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withHolderIdentity(name)
                        .withLeaseDurationSeconds(LEASE_SECONDS)
                        .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                        .endSpec()
                        .build())
                .serverSideApply();
    }

    /** It has no address, because it serves no logs and no exec. */
    private Node node() {
        String now = PodReport.now();
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(Map.of("kubernetes.io/hostname", name, "kubernetes.io/os", "linux"))
                .endMetadata()
                .withNewStatus()
                .withCapacity(CAPACITY)
                .withAllocatable(CAPACITY)
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .withReason("ProcessNodeReady")
                .withLastHeartbeatTime(now)
                .withLastTransitionTime(now)
                .endCondition()
                .endStatus()
                .build();
    }
}
