package dev.holdpoint.devtools.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.buildplan.ContainerBuildPlan;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FileEntry;
import com.google.cloud.tools.jib.api.buildplan.LayerObject;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.FileTree;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Writes an image for a cluster on this machine, with uncompressed layers. Jib always compresses them, which takes
 * most of its time, and containerd would unpack them at once. The same files give the same digest.
 *
 * @see <a href="https://github.com/moby/docker-image-spec">the image tar of docker save</a>
 */
public final class LocalImage {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MANIFEST = "manifest.json";
    private static final String CONFIGURATION = "config.json";

    private LocalImage() {}

    /**
     * @param base an image as a tar file
     * @param additions its layers, environment, labels, user and entrypoint are added to the base; its own base is not read
     * @param name the image is tagged {@code NAME:latest}
     */
    public static Path write(Optional<Path> base, JibContainerBuilder additions, String name, Path tar) {
        try {
            Path folder = Files.createTempDirectory(tar.toAbsolutePath().getParent(), ".unfinished");
            try {
                List<String> pack = new ArrayList<>(List.of("tar", "-cf", "image.tar", MANIFEST, CONFIGURATION));
                pack.addAll(assemble(folder, base, additions.toContainerBuildPlan(), name));
                Command.of(pack).in(folder).run();
                return Files.move(folder.resolve("image.tar"), tar, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                FileTree.delete(folder);
            }
        } catch (IOException e) {
            throw new ClusterTrouble(
                    "cannot write the image " + tar + ": " + e, "Make room on the disk and run the command again.", e);
        }
    }

    /** Returns the file names of the layers. */
    private static List<String> assemble(Path folder, Optional<Path> base, ContainerBuildPlan plan, String name)
            throws IOException {
        List<String> layers = new ArrayList<>();
        ObjectNode image = JSON.createObjectNode()
                .put("architecture", Architecture.ofThisMachine())
                .put("os", "linux");
        ArrayNode digests = image.putObject("rootfs").put("type", "layers").putArray("diff_ids");
        ObjectNode settings = image.putObject("config");
        if (base.isPresent()) {
            Command.of("tar", "-xf", base.get().toAbsolutePath().toString())
                    .in(folder)
                    .run();
            JsonNode manifest = JSON.readTree(folder.resolve(MANIFEST).toFile()).path(0);
            manifest.path("Layers").forEach(layer -> layers.add(layer.asText()));
            JsonNode inherited = JSON.readTree(
                    folder.resolve(manifest.path("Config").asText()).toFile());
            inherited.at("/rootfs/diff_ids").forEach(digests::add);
            inherited.path("config").properties().stream()
                    .filter(setting -> !setting.getValue().isNull())
                    .forEach(setting -> settings.set(setting.getKey(), setting.getValue()));
        }
        for (LayerObject layer : plan.getLayers()) {
            String file = "layer-" + layers.size() + ".tar";
            writeLayer((FileEntriesLayer) layer, folder.resolve(file));
            layers.add(file);
            digests.add("sha256:" + Digest.of(folder.resolve(file)));
        }
        configure(settings, plan);
        JSON.writeValue(folder.resolve(CONFIGURATION).toFile(), image);
        JSON.writeValue(
                folder.resolve(MANIFEST).toFile(),
                List.of(new TreeMap<>(
                        Map.of("Config", CONFIGURATION, "RepoTags", List.of(name + ":latest"), "Layers", layers))));
        return layers;
    }

    private static void configure(ObjectNode settings, ContainerBuildPlan plan) {
        // Of two values of one variable, a container gets the last.
        new TreeMap<>(plan.getEnvironment())
                .forEach((variable, value) -> settings.withArrayProperty("Env").add(variable + "=" + value));
        new TreeMap<>(plan.getLabels())
                .forEach((label, value) -> settings.withObjectProperty("Labels").put(label, value));
        Optional.ofNullable(plan.getUser()).ifPresent(user -> settings.put("User", user));
        Optional.ofNullable(plan.getEntrypoint()).ifPresent(words -> {
            settings.set("Entrypoint", JSON.valueToTree(words));
            // The base's command would become the entrypoint's arguments.
            settings.remove("Cmd");
        });
    }

    private static void writeLayer(FileEntriesLayer layer, Path file) throws IOException {
        // A folder's name ends with a slash, and sorts before its contents.
        Map<String, Optional<FileEntry>> entries = new TreeMap<>();
        for (FileEntry entry : layer.getEntries()) {
            String name = entry.getExtractionPath().toString().substring(1);
            for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
                entries.put(name.substring(0, slash + 1), Optional.empty());
            }
            if (Files.isDirectory(entry.getSourceFile())) {
                entries.put(name + "/", Optional.empty());
            } else {
                entries.put(name, Optional.of(entry));
            }
        }
        try (TarArchiveOutputStream out = new TarArchiveOutputStream(
                new BufferedOutputStream(Files.newOutputStream(file), 1 << 20), StandardCharsets.UTF_8.name())) {
            out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (Map.Entry<String, Optional<FileEntry>> entry : entries.entrySet()) {
                add(out, entry.getKey(), entry.getValue());
            }
        }
    }

    /** @param file empty for a folder */
    private static void add(TarArchiveOutputStream out, String name, Optional<FileEntry> file) throws IOException {
        TarArchiveEntry header = new TarArchiveEntry(name);
        header.setModTime(FileTime.from(ImageTime.OF_FILES));
        if (file.isPresent()) {
            header.setMode(file.get().getPermissions().getPermissionBits());
            header.setSize(Files.size(file.get().getSourceFile()));
        }
        out.putArchiveEntry(header);
        if (file.isPresent()) {
            Files.copy(file.get().getSourceFile(), out);
        }
        out.closeArchiveEntry();
    }
}
