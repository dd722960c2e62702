package dev.holdpoint.admission.canary;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.admission.policy.Rewriters;
import dev.holdpoint.kubernetes.KubeFailure;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** MutatingAdmissionPolicies that may rewrite requests of ours, and what binds them. */
final class RewritingPolicies {
    /** Clusters before 1.32 have none, later ones serve them under the version of their time. */
    private static final List<String> VERSIONS = List.of("v1", "v1beta1", "v1alpha1");

    private final KubernetesClient client;

    RewritingPolicies(KubernetesClient client) {
        this.client = client;
    }

    /** Policies first; empty where none may. */
    List<HasMetadata> read() {
        List<GenericKubernetesResource> policies = list("MutatingAdmissionPolicy", "mutatingadmissionpolicies").stream()
                .filter(policy -> Rewriters.mayTouchOurs(json(policy)))
                .toList();
        if (policies.isEmpty()) {
            return List.of();
        }
        Set<String> names =
                policies.stream().map(one -> one.getMetadata().getName()).collect(Collectors.toSet());
        Stream<GenericKubernetesResource> bindings =
                list("MutatingAdmissionPolicyBinding", "mutatingadmissionpolicybindings").stream()
                        .filter(binding -> names.contains(
                                json(binding).at("/spec/policyName").asText()));
        return Stream.concat(policies.stream(), bindings)
                .map(HasMetadata.class::cast)
                .toList();
    }

    private JsonNode json(GenericKubernetesResource object) {
        return client.getKubernetesSerialization().convertValue(object, JsonNode.class);
    }

    private List<GenericKubernetesResource> list(String kind, String plural) {
        for (String version : VERSIONS) {
            try {
                return client.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                                .withGroup("admissionregistration.k8s.io")
                                .withVersion(version)
                                .withKind(kind)
                                .withPlural(plural)
                                .withNamespaced(false)
                                .build())
                        .list()
                        .getItems();
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                    throw KubeFailure.of("read the mutating policies", e);
                }
            }
        }
        return List.of();
    }
}
