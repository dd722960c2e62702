package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The machine's real conda client, with a mirror on loopback that only the user's {@code .condarc} names. */
class CondaTest {
    private static final String PACKAGE = "greeter-1.0-0.tar.bz2";

    @TempDir
    private Path folder;

    private HttpServer mirror;
    private Path home;
    private Conda conda;

    @BeforeEach
    void userWithAMirror() throws IOException {
        mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        home = folder.resolve("my home");
        conda = Conda.find(Map.of("PATH", System.getenv("PATH"), "HOME", home.toString()))
                .orElseGet(() -> abort("needs a conda client"));
        Map<String, byte[]> files = channel();
        mirror.createContext("/conda-forge/", exchange -> {
            byte[] content = files.get(exchange.getRequestURI().getPath());
            boolean body = content != null && exchange.getRequestMethod().equals("GET");
            exchange.sendResponseHeaders(content == null ? 404 : 200, body ? content.length : -1);
            if (body) {
                exchange.getResponseBody().write(content);
            }
            exchange.close();
        });
        mirror.start();
        TextFile.write(
                home.resolve(".condarc"),
                "channel_alias: http://127.0.0.1:" + mirror.getAddress().getPort() + "\n");
        TextFile.write(home.resolve(".conda/environments.txt"), "/opt/mine\n");
    }

    /** One package, whose only file contains the folder of its installation. */
    private Map<String, byte[]> channel() throws IOException {
        Path source = folder.resolve("source");
        String fields = """
                "name": "greeter", "version": "1.0", "build": "0", "build_number": 0, "depends": [], "subdir": "noarch"
                """;
        TextFile.write(source.resolve("info/index.json"), "{" + fields + "}");
        TextFile.write(source.resolve("info/files"), "etc/folder\n");
        TextFile.write(source.resolve("info/has_prefix"), "/placeholder text etc/folder\n");
        TextFile.write(source.resolve("etc/folder"), "/placeholder");
        // Clients detect the compression from the content, so the machine needs no bzip2.
        Command.of("tar", "-cf", PACKAGE, "info", "etc").in(source).run();
        byte[] archive = Files.readAllBytes(source.resolve(PACKAGE));
        String sum = Command.of("sha256sum", PACKAGE).in(source).run().substring(0, 64);
        String index = "{\"packages\": {\"%s\": {%s, \"size\": %d, \"sha256\": \"%s\"}}}"
                .formatted(PACKAGE, fields, archive.length, sum);
        return Map.of(
                "/conda-forge/noarch/repodata.json",
                index.getBytes(StandardCharsets.UTF_8),
                "/conda-forge/noarch/" + PACKAGE,
                archive);
    }

    @AfterEach
    void stop() {
        mirror.stop(0);
    }

    private Path install(String name, Path root) {
        return conda.installWithDependencies(name, "1.0", new Cache(root), progress(root));
    }

    private static Progress progress(Path root) {
        return new Progress(new PrintStream(OutputStream.nullOutputStream()), new Cache(root));
    }

    private List<Path> filesOfHome() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.sorted().toList();
        }
    }

    @Test
    void the_users_mirror_is_used_and_their_home_is_unchanged() throws IOException {
        List<Path> before = filesOfHome();

        Path environment = install("greeter", folder.resolve("my cache"));

        assertThat(environment.resolve("etc/folder")).hasContent(environment.toString());
        assertThat(filesOfHome()).isEqualTo(before);
        assertThat(home.resolve(".conda/environments.txt")).hasContent("/opt/mine");
    }

    @Test
    void a_copied_cache_installs_again_a_package_that_knows_its_folder() {
        Path original = folder.resolve("my cache");
        Path copy = folder.resolve("a copy");
        install("greeter", original);
        Command.of("cp", "-a", original.toString(), copy.toString()).run();

        Path environment = install("greeter", copy);

        assertThat(environment.resolve("etc/folder")).content().startsWith(copy.toString());
    }

    @Test
    void a_moved_cache_keeps_a_program_without_dependencies() throws IOException {
        Path original = folder.resolve("my cache");
        Path environment = conda.install("greeter", "1.0", new Cache(original), progress(original));
        TextFile.write(environment.resolve("first-installation"), "");
        Path moved = Files.move(original, folder.resolve("moved"));

        assertThat(conda.install("greeter", "1.0", new Cache(moved), progress(moved))
                        .resolve("first-installation"))
                .exists();
    }

    @Test
    void a_failure_names_the_cause_and_the_way_on() {
        assertThatThrownBy(() -> install("absent", folder.resolve("my cache")))
                .hasMessageContainingAll("could not install absent=1.0", "does not exist")
                .isInstanceOfSatisfying(
                        ClusterTrouble.class,
                        trouble -> assertThat(trouble.remedy()).contains("https_proxy", "~/.condarc"));
    }
}
