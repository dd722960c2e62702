package dev.holdpoint.devtools.node;

import dev.holdpoint.devtools.cluster.FileTree;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Writes a pod's Secrets, ConfigMaps and tokens into its volumes. */
final class VolumeFiles {
    private final KubernetesClient client;
    private final Pod pod;
    private final PodFolder folder;

    /** When each token file has spent half of its life. */
    private final Map<Path, Instant> renewals = new HashMap<>();

    VolumeFiles(KubernetesClient client, Pod pod, PodFolder folder) {
        this.client = client;
        this.pod = pod;
        this.folder = folder;
    }

    /** Call it again to renew tokens, and to show changed Secrets. */
    void write() throws IOException {
        for (Volume volume : pod.getSpec().getVolumes()) {
            Path target = folder.of(volume.getName());
            if (volume.getSecret() != null) {
                secret(target, volume.getSecret().getSecretName());
            } else if (volume.getProjected() != null) {
                for (VolumeProjection source : volume.getProjected().getSources()) {
                    project(target, source);
                }
            } else if (volume.getEmptyDir() == null) {
                throw new IllegalStateException("the process node cannot mount the volume " + volume.getName());
            }
        }
    }

    private void secret(Path target, String name) throws IOException {
        Map<String, String> data = client.secrets()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(name)
                .require()
                .getData();
        for (Map.Entry<String, String> key : data.entrySet()) {
            replace(target.resolve(key.getKey()), Base64.getDecoder().decode(key.getValue()));
        }
        try (Stream<Path> files = Files.list(target)) {
            files.filter(file -> !data.containsKey(file.getFileName().toString()))
                    .forEach(FileTree::delete);
        }
    }

    private void project(Path target, VolumeProjection source) throws IOException {
        if (source.getServiceAccountToken() != null) {
            token(target, source.getServiceAccountToken());
        } else if (source.getConfigMap() != null) {
            Map<String, String> data = client.configMaps()
                    .inNamespace(pod.getMetadata().getNamespace())
                    .withName(source.getConfigMap().getName())
                    .require()
                    .getData();
            for (KeyToPath item : source.getConfigMap().getItems()) {
                replace(target.resolve(item.getPath()), data.get(item.getKey()));
            }
        } else if (source.getDownwardAPI() != null) {
            for (DownwardAPIVolumeFile item : source.getDownwardAPI().getItems()) {
                replace(target.resolve(item.getPath()), PodFields.value(pod, item.getFieldRef()));
            }
        } else {
            throw new IllegalStateException("the process node projects only tokens, ConfigMaps and a pod's fields");
        }
    }

    private void token(Path target, ServiceAccountTokenProjection source) throws IOException {
        Path file = target.resolve(source.getPath());
        Instant now = Instant.now();
        if (now.isAfter(renewals.getOrDefault(file, Instant.EPOCH))) {
            Duration life = Duration.ofSeconds(source.getExpirationSeconds());
            replace(
                    file,
                    PodTokens.request(
                            client,
                            pod,
                            life,
                            Stream.ofNullable(source.getAudience()).toList()));
            renewals.put(file, now.plus(life.dividedBy(2)));
        }
    }

    private void replace(Path file, String text) throws IOException {
        replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** The unfinished file is outside the volume, where a container would take it for a key. */
    private void replace(Path file, byte[] content) throws IOException {
        Path unfinished = Files.write(Files.createTempFile(folder.root(), ".unfinished", ""), content);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
