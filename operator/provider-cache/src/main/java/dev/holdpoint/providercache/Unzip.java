package dev.holdpoint.providercache;

import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Unpacks a provider's zip into regular files below one folder. */
final class Unzip {
    static final int MAX_FILES = 1000;

    private Unzip() {}

    /** @param maxBytes of all files together; counted while they are written, since a zip may understate sizes */
    static void into(Path folder, Path zip, long maxBytes) throws IOException {
        try (ZipFile archive = new ZipFile(zip.toFile())) {
            if (archive.size() > MAX_FILES) {
                throw refused("has more than " + MAX_FILES + " files");
            }
            List<? extends ZipEntry> files =
                    archive.stream().filter(entry -> !entry.isDirectory()).toList();
            if (files.stream().anyMatch(entry -> !isSafe(entry.getName()))) {
                throw refused("has a file name that is not a plain relative path");
            }
            long left = maxBytes;
            byte[] buffer = new byte[1 << 18];
            Files.createDirectories(folder);
            for (ZipEntry entry : files) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                try (InputStream in = archive.getInputStream(entry);
                        OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
                    int n;
                    while ((n = in.readNBytes(buffer, 0, buffer.length)) > 0) {
                        left -= n;
                        if (left < 0 || entry.getSize() > maxBytes) {
                            throw refused("unpacks to more than the limit of " + (maxBytes >> 20) + " MiB");
                        }
                        out.write(buffer, 0, n);
                    }
                }
            }
        }
    }

    /** Whether a name stays below the folder that it is resolved against. */
    static boolean isSafe(String name) {
        return name.chars().noneMatch(c -> c < ' ' || c == '\\')
                && Arrays.stream(name.split("/", -1)).noneMatch(part -> part.isEmpty() || part.equals(".."));
    }

    private static Stalled refused(String problem) {
        return new Stalled("the package " + problem + "; allow another version, or use a provider image");
    }
}
