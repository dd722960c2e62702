package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The images of a process node. An image is a folder of links to files of this machine. */
public record ProcessImages(Path folder) {
    private static final Pattern REFERENCE = Pattern.compile(".*@sha256:([0-9a-f]{64})");

    /** @param entrypoint empty if containers only copy files out of it */
    public record Image(Path root, List<String> entrypoint) {}

    /**
     * Adds an image unless it is there, and returns its name by digest.
     *
     * @param files for each absolute path in the image, a file or folder whose own path changes with its content
     */
    public String add(String name, Map<String, Path> files, List<String> entrypoint) {
        String digest = Digest.of(new TreeMap<>(files) + "\n" + entrypoint);
        String reference = name + "@sha256:" + digest;
        if (find(reference).isEmpty()) {
            Path root = folder.resolve(digest).resolve("root");
            FileTree.delete(root);
            files.forEach((path, target) -> link(root.resolve(path.substring(1)), target));
            // Every container has this file, and a run's copy of its engine ends with it.
            TextFile.write(root.resolve("etc/hostname"), "localhost\n");
            TextFile.write(root.resolveSibling("entrypoint"), String.join("\n", entrypoint));
        }
        return reference;
    }

    public Optional<Image> find(String reference) {
        Matcher parts = REFERENCE.matcher(reference);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Path image = folder.resolve(parts.group(1));
        return TextFile.readIfThere(image.resolve("entrypoint"))
                .map(words -> new Image(image.resolve("root"), words.lines().toList()));
    }

    private static void link(Path link, Path target) {
        try {
            Files.createDirectories(link.getParent());
            Files.createSymbolicLink(link, target.toAbsolutePath());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot link " + link + " to " + target, e);
        }
    }
}
