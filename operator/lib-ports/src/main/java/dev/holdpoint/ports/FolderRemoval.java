package dev.holdpoint.ports;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Deletes a folder with its contents, and follows no link. */
public final class FolderRemoval {
    private FolderRemoval() {}

    /** Does nothing if the folder does not exist. */
    public static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    deleteOne(path);
                }
            }
        }
    }

    /** Git's objects are read-only, and Windows does not delete such a file. */
    private static void deleteOne(Path path) throws IOException {
        try {
            Files.deleteIfExists(path);
        } catch (AccessDeniedException e) {
            if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                    || !path.toFile().setWritable(true)) {
                throw e;
            }
            Files.delete(path);
        }
    }
}
