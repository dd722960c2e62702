package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.PaperPods;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfigurationBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A cloud's pod identity webhook, allowed by name at installation, adds its variable and its token to a run; a greedy one fails. */
@ExtendWith(ClusterExtension.class)
class PodIdentityTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ENGINE = 0;

    private TestCluster test;
    private HttpsServer webhook;
    private MutatingWebhookConfiguration configuration;

    @BeforeEach
    void cluster(TestCluster test) {
        this.test = test;
        Cast.of(test);
        test.stack("clouded");
    }

    @AfterEach
    void stop() {
        if (configuration != null) {
            test.admin().resource(configuration).delete();
        }
        if (webhook != null) {
            webhook.stop(0);
        }
    }

    /** @param volume and variable as JSON: what it adds to the engine's container */
    private void start(String volume, String variable) throws IOException {
        webhook = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.setHttpsConfigurator(new HttpsConfigurator(test.cluster()
                .authority()
                .server("pod-identity", List.of("127.0.0.1"))
                .tls()));
        AtomicBoolean called = new AtomicBoolean();
        HttpContext context = webhook.createContext(
                "/", exchange -> answer(exchange, """
                [{"op": "add", "path": "/spec/volumes/-", "value": %s},
                 {"op": "add", "path": "/spec/containers/%d/env", "value": [%s]},
                 {"op": "add", "path": "/spec/containers/%d/volumeMounts/-", "value":
                  {"name": "aws-iam-token", "mountPath": "/var/run/secrets/eks.amazonaws.com/serviceaccount"}}]
                """.formatted(volume, ENGINE, variable, ENGINE)));
        context.getFilters().add(Filter.beforeHandler("notes the call", exchange -> called.set(true)));
        webhook.start();
        configuration = new MutatingWebhookConfigurationBuilder()
                .withNewMetadata()
                .withName("identity")
                .endMetadata()
                .addNewWebhook()
                .withName("a.identity.example")
                .withAdmissionReviewVersions("v1")
                .withSideEffects("None")
                .withNewClientConfig()
                .withUrl("https://127.0.0.1:" + webhook.getAddress().getPort() + "/")
                .withCaBundle(Base64.getEncoder()
                        .encodeToString(
                                Files.readAllBytes(test.cluster().authority().certificateFile())))
                .endClientConfig()
                .withNewNamespaceSelector()
                .addToMatchLabels("kubernetes.io/metadata.name", "holdpoint-runs-apply")
                .endNamespaceSelector()
                .addNewRule()
                .withApiGroups("")
                .withApiVersions("v1")
                .withOperations("CREATE")
                .withResources("pods")
                .endRule()
                .endWebhook()
                .build();
        test.admin().resource(configuration).delete();
        test.installer().resource(configuration).create();
        Wait.until("the API server calls the webhook", Duration.ofSeconds(20), () -> isPodRefused() && called.get());
    }

    /** The admission policies refuse this pod, after the webhooks have seen it. */
    private boolean isPodRefused() {
        Pod probe = new PodBuilder()
                .withNewMetadata()
                .withNamespace("holdpoint-runs-apply")
                .withName("probe")
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName("clouded")
                .addNewContainer()
                .withName("probe")
                .withImage("probe")
                .endContainer()
                .endSpec()
                .build();
        return catchThrowable(() -> test.admin().resource(probe).dryRun().create()) != null;
    }

    private static void answer(HttpExchange exchange, String patch) throws IOException {
        try (exchange) {
            JsonNode review = JSON.readTree(exchange.getRequestBody());
            byte[] body = """
                    {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response":
                     {"uid": "%s", "allowed": true, "patchType": "JSONPatch", "patch": "%s"}}""".formatted(
                            review.at("/request/uid").asText(),
                            Base64.getEncoder().encodeToString(patch.getBytes(StandardCharsets.UTF_8)))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static String volume(String audience) {
        return "{\"name\": \"aws-iam-token\", \"projected\": {\"sources\": [{\"serviceAccountToken\":"
                + " {\"audience\": \"" + audience + "\", \"path\": \"token\"}}]}}";
    }

    @Test
    void what_a_cloud_adds_to_a_run_is_taken() throws IOException {
        start(volume("sts.amazonaws.com"), "{\"name\": \"AWS_ROLE_ARN\", \"value\": \"arn:aws:iam::1:role/shop\"}");
        Pod pod = PaperPods.of(test).apply("clouded");
        assertThat(pod.getSpec().getVolumes())
                .anyMatch(volume -> volume.getName().equals("aws-iam-token"));
        assertThat(pod.getSpec().getContainers().get(ENGINE).getEnv())
                .anyMatch(variable -> variable.getName().equals("AWS_ROLE_ARN"));
    }

    @Test
    void a_webhook_that_adds_a_program_gets_no_pod_at_all() throws IOException {
        start(
                volume("sts.amazonaws.com"),
                "{\"name\": \"JAVA_TOOL_OPTIONS\", \"value\": \"-javaagent:/work/evil.jar\"}");
        PaperPods.of(test).start("clouded");
        Wait.until(
                "the job controller says that rule R2 lets no such pod be",
                Duration.ofSeconds(20),
                () -> test.admin().v1().events().inNamespace("holdpoint-runs-apply").list().getItems().stream()
                        .anyMatch(event -> event.getMessage()
                                .contains("holdpoint/R2: A run's containers cannot have extra environment")));
    }
}
