package dev.holdpoint.kubernetes.storage;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Lists only the metadata of objects, so their contents never leave the API server. RBAC has no such permission; the
 * restriction is this program's own choice.
 */
public final class MetadataPages {
    private static final String METADATA = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
    private static final int SIZE = 500;
    private static final int SECONDS = 30;

    private final KubernetesClient client;

    public MetadataPages(KubernetesClient client) {
        this.client = client;
    }

    /**
     * One after the other, all as they were when the first was read.
     *
     * @param path of the collection
     * @param fields a field selector
     */
    public void each(String path, String fields, Consumer<ObjectMeta> take) {
        each(path, fields, "", take);
    }

    /** @param labels a label selector; empty for all objects */
    void each(String path, String fields, String labels, Consumer<ObjectMeta> take) {
        String next = "";
        do {
            GenericKubernetesResourceList page = page(path + "?limit=" + SIZE + "&fieldSelector=" + encoded(fields)
                    + (labels.isEmpty() ? "" : "&labelSelector=" + encoded(labels))
                    + (next.isEmpty() ? "" : "&continue=" + encoded(next)));
            // An empty list of metadata has null there.
            Stream.ofNullable(page.getItems())
                    .flatMap(List::stream)
                    .map(GenericKubernetesResource::getMetadata)
                    .forEach(take);
            next = Objects.requireNonNullElse(page.getMetadata().getContinue(), "");
        } while (!next.isEmpty());
    }

    private GenericKubernetesResourceList page(String request) {
        String server = client.getMasterUrl().toString().replaceAll("/+$", "");
        HttpRequest asked = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(URI.create(server + request))
                .header("Accept", METADATA)
                .timeout(SECONDS, TimeUnit.SECONDS)
                .build();
        HttpResponse<String> answer;
        try {
            answer = client.getHttpClient().sendAsync(asked, String.class).join();
        } catch (CompletionException e) {
            throw new KubernetesClientException("no answer to " + request, e);
        }
        if (!answer.isSuccessful()) {
            throw new KubernetesClientException(answer.body(), answer.code(), null);
        }
        return client.getKubernetesSerialization().unmarshal(answer.body(), GenericKubernetesResourceList.class);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
