package dev.holdpoint.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.settings.YamlDocuments;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the plain Kubernetes objects that {@code install} applies beside the chart. */
final class ManifestFile {
    private ManifestFile() {}

    /**
     * @param kinds the kinds that the file may contain
     * @param namespaces every object must name one of them
     */
    static List<HasMetadata> read(Path file, String text, List<String> kinds, String... namespaces) {
        // A parser's message can quote the text around the error.
        List<JsonNode> documents = YamlDocuments.read(text)
                .orThrow(reason ->
                        UserError.badInput(file + (kinds.contains("Secret") ? " is not valid YAML" : ", " + reason)));
        List<HasMetadata> objects = new ArrayList<>();
        for (JsonNode document : documents) {
            String where = file + ", document " + (objects.size() + 1);
            if (!kinds.contains(document.path("kind").asText())
                    || !List.of(namespaces)
                            .contains(document.at("/metadata/namespace").asText())
                    || document.at("/metadata/name").asText().isEmpty()) {
                throw UserError.badInput(where + ": expected a named " + String.join(" or ", kinds)
                        + " in the namespace " + String.join(" or ", namespaces));
            }
            objects.add(object(where, document));
        }
        return objects;
    }

    private static HasMetadata object(String where, JsonNode document) {
        String invalid =
                where + " is not a valid " + document.path("kind").asText() + "; check its apiVersion and fields";
        try {
            HasMetadata object = new KubernetesSerialization().unmarshal(document.toString(), HasMetadata.class);
            if (object instanceof io.fabric8.kubernetes.api.model.GenericKubernetesResource) {
                throw UserError.badInput(invalid);
            }
            return object;
        } catch (KubernetesClientException | IllegalArgumentException e) {
            throw UserError.badInput(invalid);
        }
    }
}
