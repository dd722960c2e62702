package dev.holdpoint.cli.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileAccessTest {
    @TempDir
    private Path folder;

    @Test
    void only_the_owner_can_reach_a_private_file() throws IOException {
        Path key = FileAccess.createPrivate(folder.resolve("state/states.key"));
        FileAccess.write(key, "replaced");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
                .isEqualTo("rw-------");
        assertThat(FileAccess.isShared(key.getParent())).isFalse();
        assertThatThrownBy(() -> FileAccess.createPrivate(key)).isInstanceOf(FileAlreadyExistsException.class);
    }

    @Test
    void a_file_system_without_posix_attributes_works() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("disk.zip"), Map.of("create", "true"))) {
            assertThat(zip.supportedFileAttributeViews()).doesNotContain("posix");
            Path key = Files.writeString(FileAccess.createPrivate(zip.getPath("/state/states.key")), "key");

            FileAccess.write(key, "next");

            assertThat(Files.readString(key)).isEqualTo("next");
            assertThat(FileAccess.isShared(key)).isFalse();
        }
    }
}
