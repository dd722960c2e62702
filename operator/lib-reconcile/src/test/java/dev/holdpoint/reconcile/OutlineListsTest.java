package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.kubernetes.OutlineLists;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutlineListsTest {
    private final KubeServer kube = new KubeServer();
    private final KubernetesSerialization json = kube.client().getKubernetesSerialization();
    private final KubernetesClient pruning = new KubernetesClientBuilder()
            .withConfig(kube.client().getConfiguration())
            .withHttpClientFactory(new JdkHttpClientFactory())
            .withHttpClientBuilderConsumer(
                    http -> http.addOrReplaceInterceptor("outlines", new OutlineLists(PrunedItemStore.FIELDS)))
            .build();

    @AfterEach
    void close() {
        pruning.close();
        kube.close();
    }

    private InfrastructureChange store(String name, String source, String status) {
        InfrastructureChange change = json.unmarshal("""
                {"apiVersion": "holdpoint.dev/v1alpha1", "kind": "InfrastructureChange", "metadata": {"namespace": "agents", "name": "%s"},
                 "spec": {"stacks": ["shop"], "requester": "zoë", "source": %s}, "status": %s}""".formatted(name, source, status), InfrastructureChange.class);
        change.getSpec().reasoning = "ü".repeat(100_000);
        change.getMetadata().setAnnotations(Map.of("notes", "x".repeat(100_000)));
        change.getMetadata().setLabels(Map.of(PrunedItemStore.GROUP_LABEL, "7", "notes", "x".repeat(1000)));
        if (change.getStatus() != null && change.getStatus().phase == Phase.Applied) {
            ChangeConditions.recorded(change.getStatus(), 1L, Instant.EPOCH);
        }
        return kube.client().resource(change).create();
    }

    @Test
    void an_informer_gets_the_same_outlines_from_one_small_list() {
        List<InfrastructureChange> whole = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            whole.add(store("new-" + i, "{}", "null"));
        }
        whole.add(store(
                "ended",
                "{}",
                "{\"phase\": \"Applied\", \"message\": \"m\", \"pullRequest\": {\"state\": \"Open\", \"number\": 1}}"));
        whole.add(
                store(
                        "queued",
                        "{\"files\": [{\"path\": \"a\"}]}",
                        "{\"phase\": \"Pending\", \"nextActor\": \"holdpoint\", \"queue\": {\"position\": 2}, \"conditions\": []}"));
        whole.add(store(
                "member",
                "{\"pullRequest\": {\"parent\": {\"requester\": \"ada\"}}}",
                "{\"phase\": \"Pending\", \"queue\": {}, \"pullRequest\": {\"problem\": \"p\"}}"));
        List<String> requests = new ArrayList<>();
        kube.whenAsked(requests::add);

        try (SharedIndexInformer<InfrastructureChange> informer =
                pruning.resources(InfrastructureChange.class).inAnyNamespace().inform()) {
            List<InfrastructureChange> listed = informer.getStore().list();

            assertThat(requests).hasSize(1);
            assertThat(json.asJson(listed)).hasSizeLessThan(whole.size() * 600);
            assertThat(outlines(listed)).containsExactlyInAnyOrderElementsOf(outlines(whole));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 1_000_000})
    void a_compressed_list_is_pruned_in_chunks_of_any_size(int size) throws Exception {
        InfrastructureChange change = store("one", "{}", "null");
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(json.asJson(Map.of("items", List.of(change))).getBytes(StandardCharsets.UTF_8));
        }
        ByteBuffer pruned = ByteBuffer.allocate(100);
        var consumer = new OutlineLists(List.of("spec.requester"))
                .consumer(
                        (chunks, body) -> chunks.forEach(pruned::put),
                        pruning.getHttpClient()
                                .newHttpRequestBuilder()
                                .uri("https://api/apis/holdpoint.dev/v1alpha1/infrastructurechanges")
                                .build());

        byte[] bytes = compressed.toByteArray();
        for (int at = 0; at < bytes.length; at += size) {
            consumer.consume(List.of(ByteBuffer.wrap(bytes, at, Math.min(size, bytes.length - at))), null);
        }

        assertThat(StandardCharsets.UTF_8.decode(pruned.flip()).toString())
                .isEqualTo("{\"items\":[{\"spec\":{\"requester\":\"zoë\"}}]}");
    }

    private List<String> outlines(List<InfrastructureChange> changes) {
        return changes.stream().map(PrunedItemStore::of).map(json::asJson).toList();
    }

    @Test
    void pages_single_changes_and_errors_arrive_whole() {
        assertThat(pruning.resources(InfrastructureChange.class)
                        .inAnyNamespace()
                        .list()
                        .getItems())
                .isEmpty();
        store("one", "{}", "null");
        List<InfrastructureChange> read = new ArrayList<>();
        new Changes(pruning).each(read::add);
        read.add(new Changes(pruning).find("agents", "one").orElseThrow());
        assertThat(read)
                .hasSize(2)
                .allSatisfy(change -> assertThat(change.getSpec().reasoning).hasSize(100_000));

        kube.whenFailing(any -> 403);
        assertThatThrownBy(() -> pruning.resources(InfrastructureChange.class)
                        .inAnyNamespace()
                        .list())
                .isInstanceOfSatisfying(
                        KubernetesClientException.class,
                        e -> assertThat(e.getStatus().getMessage()).contains("/infrastructurechanges"));
    }
}
