package dev.holdpoint.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.KubeServer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterDnsTest {
    @ParameterizedTest
    @CsvSource({
        "v1.34.1-gke.100, 34.118.224.1, 34.118.224.10, 34.118.224.10",
        "v1.34.1-eks-1234567, 172.20.0.1, 172.20.0.53, 172.20.0.53",
        "v1.34.1-eks-1234567, 10.100.0.1, , 10.100.0.10",
        "v1.34.1-eks-1234567, fd12:3456:789a::1, , fd12:3456:789a::a",
        "v1.34.1, 10.96.0.1, None, ''",
        "v1.34.1, 10.96.0.1, , ''"
    })
    void the_address_is_that_of_the_service_or_follows_from_the_range_on_eks(
            String version, String api, String dns, String expected) {
        try (KubeServer kube = new KubeServer()) {
            service(kube, "default", "kubernetes", api);
            if (dns != null) {
                service(kube, "kube-system", "kube-dns", dns);
            }

            assertThat(String.join(" ", ClusterDns.addresses(kube.client(), version)))
                    .isEqualTo(expected);
        }
    }

    private static void service(KubeServer kube, String namespace, String name, String address) {
        kube.client().resource("""
                apiVersion: v1
                kind: Service
                metadata: {name: %s, namespace: %s}
                spec: {clusterIPs: ["%s"]}
                """.formatted(name, namespace, address)).create();
    }
}
