package dev.holdpoint.devtools.image;

import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Image layers from files of this machine; times are {@link ImageTime#OF_FILES}, owners are root. */
final class Layers {
    private static final FilePermissions PROGRAM = FilePermissions.fromOctalString("755");
    private static final FilePermissions DATA = FilePermissions.fromOctalString("644");

    private Layers() {}

    /** One file, executable when it is here. */
    static FileEntriesLayer file(String layer, Path source, String target) {
        return FileEntriesLayer.builder()
                .setName(layer)
                .addEntry(source, AbsoluteUnixPath.get(target), permissions(source), ImageTime.OF_FILES)
                .build();
    }

    /** A folder with all below it. */
    static FileEntriesLayer tree(String layer, Path source, String target) {
        try {
            return FileEntriesLayer.builder()
                    .setName(layer)
                    .addEntryRecursive(
                            source,
                            AbsoluteUnixPath.get(target),
                            (file, inImage) -> permissions(file),
                            (file, inImage) -> ImageTime.OF_FILES)
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + source, e);
        }
    }

    private static FilePermissions permissions(Path file) {
        return Files.isDirectory(file) || Files.isExecutable(file) ? PROGRAM : DATA;
    }
}
