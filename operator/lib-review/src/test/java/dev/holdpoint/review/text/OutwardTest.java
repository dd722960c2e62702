package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What stood behind a wall and turns outward by one word, in an annotation or in the values of a chart. */
class OutwardTest {
    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        kubernetes_service_v1 | {"metadata": [{"annotations": {"service.beta.kubernetes.io/aws-load-balancer-scheme": "internal"}}], "spec": [{"type": "LoadBalancer"}]} | {"metadata": [{"annotations": {"service.beta.kubernetes.io/aws-load-balancer-scheme": "internet-facing"}}], "spec": [{"type": "LoadBalancer"}]} | `metadata.annotations.service.beta.kubernetes.io/aws-load-balancer-scheme` becomes `internet-facing`, so it can be reached from outside.
        kubernetes_ingress_v1 | {"metadata": [{"annotations": {"alb.ingress.kubernetes.io/scheme": "internal"}}]} | {"metadata": [{"annotations": {"alb.ingress.kubernetes.io/scheme": "internet-facing"}}]} | `metadata.annotations.alb.ingress.kubernetes.io/scheme` becomes `internet-facing`, so it can be reached from outside.
        kubernetes_ingress_v1 | {"metadata": [{"annotations": {"a": "b"}}]} | {"metadata": [{"annotations": {"alb.ingress.kubernetes.io/scheme": "internet-facing"}}]} | `metadata.annotations.alb.ingress.kubernetes.io/scheme` becomes `internet-facing`, so it can be reached from outside.
        kubernetes_ingress_v1 | null | {"metadata": [{"annotations": {"alb.ingress.kubernetes.io/scheme": "internet-facing"}}]} | `metadata.annotations.alb.ingress.kubernetes.io/scheme` becomes `internet-facing`, so it can be reached from outside.
        kubernetes_service_v1 | {"metadata": [{"annotations": {"networking.gke.io/load-balancer-type": "Internal"}}]} | {"metadata": [{"annotations": {}}]} | `metadata.annotations.networking.gke.io/load-balancer-type` is not set, so it can be reached from outside.
        kubernetes_manifest | {"manifest": {"kind": "Service", "metadata": {"annotations": {"networking.gke.io/load-balancer-type": "Internal"}}}} | {"manifest": {"kind": "Service", "metadata": {"annotations": {"networking.gke.io/load-balancer-type": "External"}}}} | `manifest.metadata.annotations.networking.gke.io/load-balancer-type` becomes `External`, so it can be reached from outside.
        helm_release | {"values": ["service:\\n  type: ClusterIP\\n  port: 80\\n"]} | {"values": ["service:\\n  type: LoadBalancer\\n  port: 80\\n"]} | `values.service.type` becomes `LoadBalancer`, so it can be reached from outside.
        helm_release | {"values": ["service:\\n  port: 80\\n"]} | {"values": ["service:\\n  type: LoadBalancer\\n  port: 80\\n"]} | `values.service.type` becomes `LoadBalancer`, so it can be reached from outside.
        helm_release | {"set": []} | {"set": [{"name": "service.type", "value": "NodePort"}]} | `set.service.type` becomes `NodePort`, so it can be reached from outside.
        helm_release | {"values": ["a: {type: LoadBalancer}\\nb: {type: ClusterIP}\\n"]} | {"values": ["a: {type: LoadBalancer}\\nb: {type: LoadBalancer}\\n"]} | `values.b.type` becomes `LoadBalancer`, so it can be reached from outside.
        google_cloud_run_service | {"metadata": [{"annotations": {"run.googleapis.com/ingress": "internal"}}]} | {"metadata": [{"annotations": {"run.googleapis.com/ingress": "all"}}]} | `metadata.annotations.run.googleapis.com/ingress` becomes `all`, so it can be reached from outside.
        acme_gateway | {"endpoint": [{"access": "PRIVATE"}]} | {"endpoint": [{"access": "PUBLIC"}]} | `endpoint.access` becomes `PUBLIC`, so it can be reached from outside.
        """)
    void what_turns_outward_is_asked_about(String type, String before, String after, String saw) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}")).containsExactly("network-exposure: " + saw);
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        kubernetes_ingress_v1 | {"metadata": [{"annotations": {"alb.ingress.kubernetes.io/scheme": "internet-facing"}}]} | {"metadata": [{"annotations": {"alb.ingress.kubernetes.io/scheme": "internal"}}]}
        kubernetes_ingress_v1 | {"metadata": [{"annotations": {"alb.ingress.kubernetes.io/scheme": "internal"}}]} | {"metadata": [{"annotations": {}}]}
        kubernetes_ingress_v1 | {"metadata": [{"annotations": {"alb.ingress.kubernetes.io/scheme": "internet-facing"}}]} | {"metadata": [{"annotations": {"alb.ingress.kubernetes.io/scheme": "internet-facing", "a": "b"}}]}
        kubernetes_ingress_v1 | null | {"metadata": [{"annotations": {"alb.ingress.kubernetes.io/scheme": "internal"}}]}
        kubernetes_service_v1 | {"metadata": [{"annotations": {"networking.gke.io/load-balancer-type": "External"}}]} | {"metadata": [{"annotations": {}}]}
        helm_release | {"values": ["service:\\n  type: LoadBalancer\\n"]} | {"values": ["service:\\n  type: ClusterIP\\n"]}
        google_cloud_run_service | {"metadata": [{"annotations": {"run.googleapis.com/ingress": "internal"}}]} | {"metadata": [{"annotations": {"run.googleapis.com/ingress": "internal-and-cloud-load-balancing"}}]}
        acme_site | {"cache_control": "private", "name": "internal"} | {"cache_control": "public", "name": "public"}
        acme_app | {"labels": {"tier": "private"}, "env": {"MODE": "internal"}} | {"labels": {"tier": "public"}, "env": {"MODE": "public"}}
        """)
    void what_turns_inward_or_is_only_called_so_is_not(String type, String before, String after) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}")).isEmpty();
    }
}
