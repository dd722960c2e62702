package dev.holdpoint.devtools.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The one root folder of a pod's containers. They pass paths to each other, so each volume is stored at its mount path.
 * Where containers mount different volumes at one path, as at {@code /tmp}, the first gets that path, and the others are
 * reached by {@link #resolve}.
 */
final class PodFolder {
    private final Path root;
    private final Map<String, Path> volumes = new HashMap<>();

    PodFolder(Path root, PodSpec pod) {
        this.root = root;
        // A container with a command only copies files, and gets resolved paths.
        Stream.concat(pod.getContainers().stream(), pod.getInitContainers().stream())
                .filter(container -> container.getCommand().isEmpty())
                .flatMap(container -> container.getVolumeMounts().stream())
                .forEach(mount -> {
                    Path place = root.resolve(mount.getMountPath().substring(1));
                    if (!volumes.containsValue(place)) {
                        volumes.putIfAbsent(mount.getName(), place);
                    }
                });
        pod.getVolumes()
                .forEach(volume -> volumes.putIfAbsent(
                        volume.getName(), root.resolve("volumes").resolve(volume.getName())));
    }

    Path root() {
        return root;
    }

    Path of(String volume) {
        return volumes.get(volume);
    }

    void create() throws IOException {
        Files.createDirectories(root);
        for (Path volume : volumes.values()) {
            Files.createDirectories(volume);
        }
    }

    /** Shows an image's top folders in the root. */
    void link(Path image) throws IOException {
        try (Stream<Path> entries = Files.list(image)) {
            for (Path entry : entries.toList()) {
                Path link = root.resolve(entry.getFileName());
                if (!Files.exists(link)) {
                    Files.createSymbolicLink(link, entry);
                }
            }
        }
    }

    /** The place on this machine of a container's path; empty if it is in none of the container's volumes. */
    Optional<Path> resolve(Container container, String path) {
        return container.getVolumeMounts().stream()
                .filter(mount -> (path + "/").startsWith(mount.getMountPath() + "/"))
                .max(Comparator.comparing(VolumeMount::getMountPath))
                .map(mount -> Path.of(of(mount.getName())
                        + path.substring(mount.getMountPath().length())));
    }
}
