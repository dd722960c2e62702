package dev.holdpoint.e2e.attacks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.devtools.cluster.Wait;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.time.Duration;

/** Rules as they lie in the API server, to be changed for a while. */
final class RuleObjects {
    static final String POLICIES = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration SOON = Duration.ofSeconds(30);

    private RuleObjects() {}

    static JsonNode read(KubernetesClient who, String path) {
        try {
            return JSON.readTree(who.raw(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Over whatever is there: Kubernetes itself writes a status in between. */
    static void write(KubernetesClient who, String path, JsonNode object) {
        Wait.until("a rule is written", SOON, () -> {
            ObjectNode copy = object.deepCopy();
            copy.remove("status");
            ((ObjectNode) copy.path("metadata"))
                    .put(
                            "resourceVersion",
                            read(who, path).at("/metadata/resourceVersion").asText());
            try {
                who.raw(path, "PUT", copy);
                return true;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
                return false;
            }
        });
    }
}
