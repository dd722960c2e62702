package dev.holdpoint.devtools.image;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.stream.Stream;

/** The modification time of every file in an image. */
final class ImageTime {

    static final Instant OF_FILES = Instant.ofEpochSecond(1);

    private ImageTime() {}

    /** Gives it to a file, or to all files of a folder. */
    static void set(Path source) {
        try (Stream<Path> all = Files.walk(source)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Files.setLastModifiedTime(file, FileTime.from(OF_FILES));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot set the time of " + source, e);
        }
    }
}
