package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A temporary home in which a conda client reads the user's settings and writes only to the cache. No option keeps
 * micromamba from writing {@code ~/.conda/environments.txt}, so this home has links to everything else. The launcher's
 * {@code with_private_home} does the same before there is a JDK.
 */
record CondaHome(Path folder) implements AutoCloseable {

    static CondaHome linkedTo(Path userHome) {
        try {
            Path folder = Files.createTempDirectory("holdpoint-conda");
            Path conda = Files.createDirectory(folder.resolve(".conda"));
            link(userHome, "*", folder);
            link(userHome.resolve(".conda"), "*condarc*", conda);
            return new CondaHome(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make a temporary home for the conda client", e);
        }
    }

    private static void link(Path from, String glob, Path into) throws IOException {
        // A service account may have no home, or inherit one that it cannot read.
        if (!Files.isDirectory(from) || !Files.isReadable(from)) {
            return;
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(from, glob)) {
            for (Path entry : entries) {
                Path link = into.resolve(entry.getFileName());
                if (!Files.exists(link)) {
                    Files.createSymbolicLink(link, entry);
                }
            }
        }
    }

    Map<String, String> variables(Cache cache) {
        return Map.of(
                "HOME", folder.toString(),
                "XDG_CACHE_HOME", cache.folder("conda").toString(),
                "CONDA_PKGS_DIRS", cache.folder("conda", "pkgs").toString());
    }

    @Override
    public void close() {
        FileTree.delete(folder);
    }
}
