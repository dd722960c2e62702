package dev.holdpoint.cli.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.List;
import java.util.UUID;

/** File permissions: modes on Linux and macOS, and access control lists on Windows. */
public final class FileAccess {
    private FileAccess() {}

    /** Creates an empty file that only its owner may read. Missing folders above it get the same mode. */
    public static Path createPrivate(Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (hasModes(file)) {
            Files.createDirectories(folder, mode("rwx------"));
            return Files.createFile(file, mode("rw-------"));
        }
        Files.createDirectories(folder);
        AclFileAttributeView list = Files.getFileAttributeView(Files.createFile(file), AclFileAttributeView.class);
        if (list != null) {
            list.setAcl(List.of(AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(list.getOwner())
                    .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                    .build()));
        }
        return file;
    }

    /** Lets only the owner use an existing folder, or run a script. Does nothing on Windows, which has no such mode. */
    public static Path restrictToOwner(Path folderOrScript) throws IOException {
        return hasModes(folderOrScript)
                ? Files.setPosixFilePermissions(folderOrScript, PosixFilePermissions.fromString("rwx------"))
                : folderOrScript;
    }

    /** Creates a file, or replaces it by a copy with its permissions, so that a full disk leaves it whole. */
    public static void write(Path file, String text) throws IOException {
        if (!Files.exists(file)) {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, text);
            return;
        }
        Path real = file.toRealPath();
        Path copy = real.resolveSibling("." + UUID.randomUUID());
        try {
            Files.copy(real, copy, StandardCopyOption.COPY_ATTRIBUTES);
            Files.move(
                    Files.writeString(copy, text),
                    real,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /** Whether the file's mode gives anyone but its owner access. */
    public static boolean isShared(Path file) throws IOException {
        return hasModes(file)
                && Files.getPosixFilePermissions(file).stream()
                        .anyMatch(permission -> !permission.name().startsWith("OWNER"));
    }

    private static boolean hasModes(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }
}
