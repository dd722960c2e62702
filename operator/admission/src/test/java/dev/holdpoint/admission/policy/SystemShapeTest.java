package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.admission.policy.Paper.Write;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pods of what is installed are let in, and the same ones with another program are not. */
class SystemShapeTest {
    private static final YAMLMapper YAML = new YAMLMapper();

    static List<JsonNode> deployments() throws IOException {
        Path file = Path.of(System.getProperty("holdpoint.root", "../.."), "manifests/base/deployments.yaml");
        String text = Files.readString(file)
                .replace("${image}", Paper.IMAGE)
                .replace("${pullPolicy}", "IfNotPresent")
                .replace("${rosterPin}", "")
                .replace("${keys}", "secrets")
                .replace("${statesKey}", "")
                .replaceAll("\\$\\{(standbyStacks|custodyMegabytes)}", "20");
        try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(text)) {
            return documents.readAll();
        }
    }

    private static String born(JsonNode deployment, String program) {
        ObjectNode pod = deployment.at("/spec/template").deepCopy();
        pod.withObject("/metadata")
                .put("name", "a-pod")
                .withArray("ownerReferences")
                .addObject()
                .put("kind", "ReplicaSet")
                .put("controller", true);
        ((ObjectNode) pod.at("/spec/containers/0")).putArray("args").add(program);
        try {
            return Paper.answer(
                    "r4",
                    new Write(
                            "system:kube-controller-manager",
                            "pods",
                            "holdpoint-system",
                            "",
                            YAML.writeValueAsString(pod)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void a_pod_as_it_is_installed_is_let_in(JsonNode deployment) {
        String program =
                deployment.at("/spec/template/spec/containers/0/args/0").asText();
        assertThat(born(deployment, program)).isEmpty();
        assertThat(born(deployment, "version")).startsWith("holdpoint/R4");
    }

    /** Whoever chooses its node has its token, and whoever tells it where Git is says what people voted. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{nodeName: a}",
                "{hostAliases: [{ip: 10.0.0.1, hostnames: [git.example]}]}",
                "{dnsConfig: {nameservers: [10.0.0.1]}}",
                "{shareProcessNamespace: true}",
            })
    void nobody_chooses_its_node_or_its_addresses(String chosen) throws IOException {
        JsonNode attestor = deployments().get(1);
        ((ObjectNode) attestor.at("/spec/template/spec")).setAll((ObjectNode) YAML.readTree(chosen));
        assertThat(born(attestor, "attestor")).contains("cannot set nodeName");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{name: signing, mountPath: /etc/holdpoint/signing}",
                "{name: git, mountPath: /etc/holdpoint/git}",
                "{name: tmp, mountPath: /tmp}",
                "{name: kube-api-access-x, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}",
                "{name: aws-iam-token, mountPath: /var/run/secrets/eks.amazonaws.com/serviceaccount}",
            })
    void the_provider_cache_gets_no_key_and_no_token(String mount) throws IOException {
        JsonNode attestor = deployments().get(1);
        ((ArrayNode) attestor.at("/spec/template/spec/containers/1/volumeMounts")).add(YAML.readTree(mount));

        assertThat(born(attestor, "attestor"))
                .contains("cannot mount a key or a token in the container provider-cache");
    }

    @ParameterizedTest
    @CsvSource({
        "HOLDPOINT_POLL_SECONDS, true",
        "HOLDPOINT_POLL_IDLE_SECONDS, true",
        "HOLDPOINT_POLL_WEBHOOK_SECONDS, true",
        "HOLDPOINT_POLL_OTHER, false"
    })
    void a_role_may_have_the_variables_for_polling(String name, boolean admitted) throws IOException {
        JsonNode attestor = deployments().get(1);
        ((ArrayNode) attestor.at("/spec/template/spec/containers/0/env"))
                .addObject()
                .put("name", name)
                .put("value", "5");

        assertThat(born(attestor, "attestor").isEmpty()).isEqualTo(admitted);
    }

    @Test
    void each_role_is_there_once() throws IOException {
        assertThat(deployments())
                .extracting(one -> one.at("/metadata/name").asText())
                .containsExactly("operator", "attestor", "canary", "retention");
    }
}
