package dev.holdpoint.app.credentials;

import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads all keys of a mounted Secret as one version. The kubelet writes each version into a new folder and then moves the link
 * {@code ..data} to it. Reading key by key could pair one version's URL with the next version's password.
 */
public final class MountedSecret {
    private static final int ATTEMPTS = 3;

    private final Path folder;
    private Path version;
    private Map<String, byte[]> keys = Map.of();

    public MountedSecret(Path folder) {
        this.folder = folder;
    }

    /** The current values by key. A folder without the kubelet's link is read on every call. */
    public synchronized Map<String, byte[]> read() {
        Path link = folder.resolve("..data");
        try {
            return Files.isSymbolicLink(link) ? readVersion(link) : readFiles(folder);
        } catch (IOException e) {
            throw new Stalled(
                    "cannot read " + folder + " (" + e.getClass().getSimpleName()
                            + "); check the Secret that the Deployment mounts there",
                    e);
        }
    }

    private Map<String, byte[]> readVersion(Path link) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Path current = Files.readSymbolicLink(link);
            if (current.equals(version) || load(link, current)) {
                return keys;
            }
        }
        throw new NoSuchFileException(link.toString());
    }

    /** Returns false if the kubelet replaced the version meanwhile: it deletes the old one, so keys may be missing. */
    private boolean load(Path link, Path current) throws IOException {
        Map<String, byte[]> read;
        try {
            read = readFiles(folder.resolve(current));
        } catch (NoSuchFileException e) {
            return false;
        }
        if (!Files.readSymbolicLink(link).equals(current)) {
            return false;
        }
        version = current;
        keys = read;
        return true;
    }

    private static Map<String, byte[]> readFiles(Path from) throws IOException {
        Map<String, byte[]> values = new HashMap<>();
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                values.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        return Map.copyOf(values);
    }
}
