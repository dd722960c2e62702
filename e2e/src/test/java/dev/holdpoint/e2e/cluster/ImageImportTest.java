package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a {@code ctr} that shortens the output of an import, as containerd 2 does. */
class ImageImportTest {
    private static final String OLD = "sha256:" + "a".repeat(64);
    private static final String NEW = "sha256:" + "b".repeat(64);

    @TempDir
    private Path folder;

    /** The store has an earlier image of the name. The import adds one under this tag. */
    private ImageImport ctr(String tagInTar) {
        Path store = TextFile.write(
                folder.resolve("store"),
                row("localhost/holdpoint:latest", OLD) + row("localhost/holdpoint@" + OLD, OLD));
        Path added =
                TextFile.write(folder.resolve("added"), row(tagInTar, NEW) + row("localhost/holdpoint@" + NEW, NEW));
        Path script = TextFile.write(folder.resolve("ctr"), """
                case "$2" in
                  rm) grep -v "^$3 " '%1$s' >'%1$s.new'; mv '%1$s.new' '%1$s' ;;
                  import) cat '%2$s' >>'%1$s'; echo 'localhost/holdpoint@sha256:bbbbbbbbbbbbb saved' ;;
                  ls) echo 'REF TYPE DIGEST SIZE PLATFORMS LABELS'; cat '%1$s' ;;
                esac
                """.formatted(store, added));
        return new ImageImport(List.of("sh", script.toString()));
    }

    private static String row(String reference, String digest) {
        return reference + "   application/vnd.docker.distribution.manifest.v2+json " + digest
                + " 1.0 MiB linux/amd64 -\n";
    }

    @Test
    void the_digest_is_that_of_the_imported_image() {
        assertThat(ctr("localhost/holdpoint:latest").run("image.tar", "localhost/holdpoint"))
                .isEqualTo("localhost/holdpoint@" + NEW);
    }

    @Test
    void an_earlier_image_is_never_taken_for_it() {
        assertThatThrownBy(() -> ctr("localhost/other:latest").run("image.tar", "localhost/holdpoint"))
                .isInstanceOf(ClusterTrouble.class)
                .hasMessageContaining("does not list localhost/holdpoint:latest");
    }
}
