package dev.holdpoint.cli.init;

import dev.holdpoint.kubernetes.KubeFailure;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** Finds the addresses of a cluster's resolver. Some network plugins match a query by these, and not by the pod that answers it. */
final class ClusterDns {
    private ClusterDns() {}

    /**
     * Empty if the cluster has none at a known place.
     *
     * @param version of the API server
     */
    static List<String> addresses(KubernetesClient client, String version) {
        return KubeFailure.of("look up the cluster's DNS address", () -> {
            List<String> service = clusterIps(client, "kube-system", "kube-dns");
            if (!service.isEmpty() || !version.contains("-eks-")) {
                return service;
            }
            // EKS Auto Mode has no DNS Service. Its resolver has the tenth address of the range in which the API server
            // has the first.
            return clusterIps(client, "default", "kubernetes").stream()
                    .map(first -> first.replaceFirst("\\.1$", ".10").replaceFirst(":1$", ":a"))
                    .toList();
        });
    }

    private static List<String> clusterIps(KubernetesClient client, String namespace, String name) {
        Service service =
                client.services().inNamespace(namespace).withName(name).get();
        return service == null
                ? List.of()
                : service.getSpec().getClusterIPs().stream()
                        .filter(address -> !address.equals("None"))
                        .toList();
    }
}
