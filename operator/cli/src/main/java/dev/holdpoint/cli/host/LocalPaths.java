package dev.holdpoint.cli.host;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Converts between this machine's paths and text. */
public final class LocalPaths {
    private LocalPaths() {}

    /** The path of a file below a folder, as Git and the settings write it. */
    public static String relative(Path folder, Path file) {
        return withSlashes(folder.relativize(file));
    }

    /** A relative path with {@code /} between its names, on every system. */
    public static String withSlashes(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/");
    }

    /** Empty if no file can have this name. Windows forbids characters such as {@code :} and {@code <}. */
    public static Optional<Path> parse(String text) {
        try {
            return Optional.of(Path.of(text));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
