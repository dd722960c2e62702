package dev.holdpoint.cli;

import dev.holdpoint.ports.FolderRemoval;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder that only this user can read, and that is deleted with its contents when it is closed. */
public record TemporaryFolder(Path path) implements AutoCloseable {
    public static TemporaryFolder create() {
        try {
            return new TemporaryFolder(Files.createTempDirectory("holdpoint"));
        } catch (IOException e) {
            throw new Stalled(
                    "cannot create a folder in " + System.getProperty("java.io.tmpdir")
                            + "; check its permissions and free space",
                    e);
        }
    }

    @Override
    public void close() {
        try {
            FolderRemoval.delete(path);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + path, e);
        }
    }
}
