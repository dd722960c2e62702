package dev.holdpoint.devtools.dist;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/** Copies files into a release, with modes and times that do not depend on the build machine. */
public final class FileCopies {
    /** The time of files in the image. The JVM maps the class archive only if the jar has it. */
    static final FileTime TIME = FileTime.fromMillis(1000);

    private FileCopies() {}

    /** Copies a file, or every file below a folder. A link becomes a copy of its target. */
    public static void copy(Path source, Path target) {
        try (Stream<Path> all = Files.walk(source.toRealPath())) {
            Path real = source.toRealPath();
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Path copy = target.resolve(real.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
                Files.setPosixFilePermissions(
                        copy, PosixFilePermissions.fromString(Files.isExecutable(file) ? "rwxr-xr-x" : "rw-r--r--"));
                Files.setLastModifiedTime(copy, TIME);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot copy " + source + " to " + target, e);
        }
    }
}
