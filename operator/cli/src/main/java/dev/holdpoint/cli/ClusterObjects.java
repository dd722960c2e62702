package dev.holdpoint.cli;

import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** The requests to the API server that several commands make. A failure says what was asked, and who must act. */
public final class ClusterObjects {
    private ClusterObjects() {}

    public static <T extends HasMetadata> List<T> all(KubernetesClient client, Class<T> kind) {
        return KubeFailure.of(
                "list the " + HasMetadata.getPlural(kind),
                () -> client.resources(kind).list().getItems());
    }

    public static <T extends HasMetadata> Optional<T> find(KubernetesClient client, Class<T> kind, String name) {
        return read(
                HasMetadata.getKind(kind) + " " + name, client.resources(kind).withName(name));
    }

    /** One of the Deployments in Holdpoint's own namespace. */
    public static Optional<Deployment> deployment(KubernetesClient client, String name) {
        var own = client.apps().deployments().inNamespace(Namespaces.SYSTEM);
        return read("Deployment " + name, own.withName(name));
    }

    public static Optional<Secret> secret(KubernetesClient client, String namespace, String name) {
        return read("Secret " + name, client.secrets().inNamespace(namespace).withName(name));
    }

    private static <T> Optional<T> read(String what, Resource<T> object) {
        return Optional.ofNullable(KubeFailure.of("read the " + what, object::get));
    }

    /** Empty if there is no such object, or if this user may not read it. */
    public static <T> Optional<T> permitted(String what, Supplier<T> read) {
        try {
            return Optional.ofNullable(read.get());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw KubeFailure.of(what, e);
        }
    }

    public static <T extends HasMetadata> T merge(
            KubernetesClient client, String what, T object, Map<String, ?> patch) {
        String json = client.getKubernetesSerialization().asJson(patch);
        return KubeFailure.of(what, () -> client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), json));
    }

    /** Gives an annotation a new value, which the operator takes as a request. */
    public static void request(KubernetesClient client, String what, HasMetadata object, String annotation) {
        Map<String, String> changed = Map.of(annotation, UUID.randomUUID().toString());
        merge(client, what, object, Map.of("metadata", Map.of("annotations", changed)));
    }

    /** Whether RBAC permits this user a request. */
    public static boolean may(KubernetesClient client, ResourceAttributes what) {
        return client.authorization()
                .v1()
                .selfSubjectAccessReview()
                .create(new SelfSubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withResourceAttributes(what)
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed();
    }

    /** A variable of the role's container; empty text if it is not set. */
    public static String variable(Deployment deployment, String name) {
        return deployment.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
                .filter(variable -> variable.getName().equals(name) && variable.getValue() != null)
                .map(EnvVar::getValue)
                .findFirst()
                .orElse("");
    }
}
