package dev.holdpoint.e2e.image;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.NodeRequirements;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.dist.FileCopies;
import dev.holdpoint.devtools.image.DebianBase;
import dev.holdpoint.devtools.image.JavaRuntime;
import dev.holdpoint.devtools.image.Jdk;
import dev.holdpoint.devtools.image.PauseImage;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs that an image takes from this machine start with nothing but the image's files. */
class ImageStartTest {
    private final Cache cache = Cache.ofThisMachine();
    private final Progress progress = new Progress(System.err, cache);

    @TempDir
    private Path folder;

    /** JUnit would warn of each link in the base that leads out of its folder. */
    @AfterEach
    void deleteTheFiles() {
        FileTree.delete(folder.resolve("files"));
    }

    /** @param strings of its launcher, as in the real ones */
    private Jdk jdk(String name, String... strings) throws IOException {
        Path home = folder.resolve(name);
        TextFile.write(home.resolve("conf/security/java.security"), "");
        Files.writeString(
                Files.createDirectory(home.resolve("bin")).resolve("java"),
                "\0" + String.join("\0", strings),
                ISO_8859_1);
        return new Jdk(home);
    }

    private Path unpack(Path tar) throws IOException {
        Path files = Files.createDirectory(folder.resolve("files"));
        Command.of("tar", "-xf", tar.toString()).in(folder).run();
        JsonNode manifest =
                new ObjectMapper().readTree(folder.resolve("manifest.json").toFile());
        manifest.at("/0/Layers")
                .forEach(layer -> Command.of("tar", "-xf", "../" + layer.asText())
                        .in(files)
                        .run());
        return files;
    }

    @Test
    void only_a_jdk_that_was_built_for_all_distributions_is_portable() throws IOException {
        String loader = "/lib64/ld-linux-x86-64.so.2";
        Jdk linked = jdk("fedora", loader, "GLIBC_2.2.5");
        Files.move(linked.home().resolve("conf"), folder.resolve("etc"));
        Files.createSymbolicLink(linked.home().resolve("conf"), folder.resolve("etc"));

        assertThat(jdk("temurin", loader, "GLIBC_2.2.5").isPortable()).isTrue();
        assertThat(jdk("arm", "/lib/ld-linux-aarch64.so.1", "GLIBC_2.17").isPortable())
                .isTrue();
        assertThat(jdk("ubuntu", loader, "GLIBC_2.2.5", "GLIBC_2.34").isPortable())
                .isFalse();
        assertThat(jdk("nix", "/nix/store/0c7c-glibc-2.40-66" + loader).isPortable())
                .isFalse();
        assertThat(linked.isPortable()).isFalse();
    }

    @Test
    void the_runtime_that_replaces_a_distributions_jdk_starts_on_the_base() throws IOException {
        ClusterExtension.trouble(true).ifPresent(why -> abort(why));
        assumeTrue(Conda.find(System.getenv()).isPresent(), "the runtime comes from conda-forge");
        NodeRequirements.install(progress);
        Jdk ubuntu = jdk("ubuntu", "/lib64/ld-linux-x86-64.so.2", "GLIBC_2.34");
        Path files = unpack(new DebianBase(cache, progress).tar());

        FileCopies.copy(new JavaRuntime(ubuntu, cache, progress).folder(), files.resolve("opt/java"));

        // The launcher finds its libraries through /proc.
        assertThat(Command.of(
                                "unshare",
                                "--root=" + files,
                                "--mount-proc",
                                "/opt/java/bin/java",
                                "--describe-module",
                                "jdk.zipfs")
                        .run())
                .startsWith("jdk.zipfs@25");
    }

    @Test
    void the_sandbox_keeps_running() throws IOException {
        ClusterExtension.trouble(true).ifPresent(why -> abort(why));
        Path files = unpack(new PauseImage(new Cache(folder.resolve("cache"))).tar());
        JsonNode entrypoint = new ObjectMapper()
                .readTree(folder.resolve("config.json").toFile())
                .at("/config/Entrypoint");

        Command.Result result = Command.of(
                        "timeout",
                        "2",
                        "chroot",
                        files.toString(),
                        entrypoint.path(0).asText(),
                        entrypoint.path(1).asText())
                .attempt();

        assertThat(result).as("ended by the timeout").isEqualTo(new Command.Result(124, ""));
    }
}
