package dev.holdpoint.devtools.dist;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** Packs a folder without this machine's {@code tar}, whose options differ on macOS. The same files give the same bytes. */
final class Archives {
    private static final int BUFFER = 1 << 16;

    /** A zip file stores local times, and none before 1980. */
    private static final LocalDate ZIP_TIME = LocalDate.of(2000, 1, 1);

    private Archives() {}

    static Path tarGz(Path folder, Path archive) {
        try (OutputStream file = Files.newOutputStream(archive);
                TarArchiveOutputStream tar = new TarArchiveOutputStream(
                        new BufferedOutputStream(new GZIPOutputStream(file, BUFFER), BUFFER))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (Path path : contents(folder)) {
                TarArchiveEntry entry = new TarArchiveEntry(name(folder, path));
                entry.setMode(mode(path));
                entry.setModTime(FileCopies.TIME);
                entry.setSize(Files.isDirectory(path) ? 0 : Files.size(path));
                add(tar, entry, path);
            }
            return archive;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + archive, e);
        }
    }

    static Path zip(Path folder, Path archive) {
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(archive)) {
            for (Path path : contents(folder)) {
                ZipArchiveEntry entry = new ZipArchiveEntry(name(folder, path));
                entry.setUnixMode(mode(path));
                entry.setTime(ZIP_TIME.atStartOfDay(ZoneId.systemDefault())
                        .toInstant()
                        .toEpochMilli());
                add(zip, entry, path);
            }
            return archive;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + archive, e);
        }
    }

    private static List<Path> contents(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.sorted().toList();
        }
    }

    private static String name(Path folder, Path path) {
        return folder.getParent().relativize(path) + (Files.isDirectory(path) ? "/" : "");
    }

    private static int mode(Path path) {
        return Files.isDirectory(path)
                ? UnixStat.DIR_FLAG | 0755
                : UnixStat.FILE_FLAG | (Files.isExecutable(path) ? 0755 : 0644);
    }

    private static <E extends ArchiveEntry> void add(ArchiveOutputStream<E> out, E entry, Path path)
            throws IOException {
        out.putArchiveEntry(entry);
        if (!entry.isDirectory()) {
            Files.copy(path, out);
        }
        out.closeArchiveEntry();
    }
}
