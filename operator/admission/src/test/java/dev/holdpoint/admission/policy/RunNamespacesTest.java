package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a run may not do is also said by its namespace, in words of Kubernetes' own. */
class RunNamespacesTest {
    private static final Path BASE = Path.of(System.getProperty("holdpoint.root", "../.."), "manifests/base");
    private static final YAMLMapper YAML = new YAMLMapper();

    static List<String> runs() {
        return Cel.RUNS;
    }

    private static Stream<JsonNode> objects(String file, String kind) throws IOException {
        try (var documents = YAML.readerFor(JsonNode.class)
                .<JsonNode>readValues(BASE.resolve(file).toFile())) {
            return documents.readAll().stream()
                    .filter(one -> one.path("kind").asText().equals(kind));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("runs")
    void a_run_has_no_privileges_no_network_by_default_and_its_share(String namespace) throws IOException {
        assertThat(objects("namespaces.yaml", "Namespace")
                        .filter(one -> one.at("/metadata/name").asText().equals(namespace)))
                .singleElement()
                .satisfies(one -> assertThat(one.at("/metadata/labels")
                                .path("pod-security.kubernetes.io/enforce")
                                .asText())
                        .isEqualTo("restricted"));
        assertThat(objects("network.yaml", "NetworkPolicy")
                        .filter(one -> one.at("/metadata/namespace").asText().equals(namespace))
                        .map(one -> one.path("spec")))
                .as("everything is denied that no other policy permits")
                .contains(YAML.readTree("{podSelector: {}, policyTypes: [Ingress, Egress]}"));
        assertThat(objects("quotas.yaml", "ResourceQuota")
                        .filter(one -> one.at("/metadata/namespace").asText().equals(namespace))
                        .map(one -> one.at("/spec/hard/pods").asInt()))
                .singleElement()
                .satisfies(pods -> assertThat(pods).isPositive());
    }
}
