package dev.holdpoint.cli.route;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.SettingsProblem;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.settings.SettingsReferences;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads and writes the signed settings of a cluster. */
public record ClusterSettings(KubernetesClient client) {
    /** By {@link SettingsSet#key}; empty while the CRDs are not installed. */
    public Map<String, CustomResource<?, ? extends SettingsStatus>> all() {
        Map<String, CustomResource<?, ? extends SettingsStatus>> all = new LinkedHashMap<>();
        for (var kind : FolderSettings.KINDS) {
            try {
                client.resources(kind).list().getItems().forEach(it -> all.put(SettingsSet.key(it), it));
            } catch (KubernetesClientException e) {
                if (e.getCode() != java.net.HttpURLConnection.HTTP_NOT_FOUND) {
                    throw KubeFailure.of("list the " + HasMetadata.getPlural(kind), e);
                }
            }
        }
        return all;
    }

    /** The ids of the settings that only the cluster has. */
    public Set<String> besides(FolderSettings settings) {
        Set<String> ids = new TreeSet<>(all().keySet());
        settings.documents().forEach(document -> ids.remove(document.id()));
        return ids;
    }

    public Map<String, HasMetadata> inForce() {
        return all().values().stream()
                .filter(it -> SettingsProblem.of(it).isEmpty())
                .collect(Collectors.toMap(SettingsSet::key, it -> it));
    }

    /** @throws UserError if a stack names a repository or a policy that neither the folder nor the cluster has */
    public void requireReferences(FolderSettings settings) {
        Set<String> ids = new TreeSet<>(all().keySet());
        settings.documents().forEach(document -> ids.add(document.id()));
        for (FolderSettings.Document document : settings.documents()) {
            SettingsReferences.missing(document.object(), ids).ifPresent(missing -> {
                throw UserError.badInput(document.id() + " names " + missing
                        + ", which is neither in the folder nor in the cluster. Nothing was installed."
                        + " Add it, or correct the name: holdpoint settings edit -f "
                        + ShellWord.of(document.file()));
            });
        }
    }

    /**
     * Creates or replaces the documents that differ, and returns their number. A merge could keep a field that the file no longer has,
     * which would void the signatures.
     */
    public int apply(FolderSettings settings) {
        var existing = all();
        int written = 0;
        for (FolderSettings.Document document : settings.documents()) {
            HasMetadata wanted = document.object();
            CustomResource<?, ?> found = existing.get(document.id());
            if (found != null && spec(found).equals(spec(wanted))) {
                continue;
            }
            KubeFailure.of(
                    "apply " + document.id() + " of " + document.file(),
                    () -> found == null ? client.resource(wanted).create() : replace(found, wanted));
            written++;
        }
        return written;
    }

    HasMetadata replace(HasMetadata found, HasMetadata wanted) {
        var metadata = found.getMetadata()
                .edit()
                .addToLabels(wanted.getMetadata().getLabels())
                .addToAnnotations(wanted.getMetadata().getAnnotations())
                // The status may be written in between; the client then reads the current version itself.
                .withResourceVersion(null)
                .build();
        HasMetadata copy = client.getKubernetesSerialization().clone(wanted);
        copy.setMetadata(metadata);
        return client.resource(copy).update();
    }

    private JsonNode spec(HasMetadata object) {
        return client.getKubernetesSerialization()
                .convertValue(object, JsonNode.class)
                .path("spec");
    }
}
