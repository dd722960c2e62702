package dev.holdpoint.e2e.dev;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ./holdpoint} as root on a Linux that has only a JDK. A server on loopback has a stand-in for micromamba. */
class LauncherDownloadsTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root", "."));

    /** Reads and writes the home as the real one does, and installs programs that print their own path. */
    private static final String MICROMAMBA = """
            for spec; do :; done
            mkdir -p "$4/bin" "$HOME/.conda" "${XDG_CACHE_HOME:-$HOME/.cache}/conda" "${CONDA_PKGS_DIRS:-$HOME/.mamba/pkgs}"
            echo "$4" >>"$HOME/.conda/environments.txt"
            [ ! -e "$HOME/.condarc" ] || cat "$HOME/.condarc" "$HOME/.conda/condarc" >"$4/settings"
            case "$spec" in
              git=*) name=git ;;
              openssh=*) name=ssh-keygen ;;
              *) echo "nothing provides $spec" >&2; exit 1 ;;
            esac
            printf '#!/bin/sh\\necho "ran %s"\\n' "$4/bin/$name" >"$4/bin/$name"
            chmod +x "$4/bin/$name"
            """;

    @TempDir
    private Path temporary;

    private final AtomicInteger requests = new AtomicInteger();
    private HttpServer server;
    private Path home;
    private Path path;
    private Path clone;
    private Path cache;
    private String file = "/release";
    private String checksum;

    @BeforeEach
    void machine() throws IOException {
        Path machine = temporary.toRealPath();
        home = Files.createDirectory(machine.resolve("my home"));
        path = Files.createDirectory(machine.resolve("bin"));
        clone = machine.resolve("my clone");
        cache = machine.resolve("my cache");
        for (String tool : List.of(
                "cat", "chmod", "find", "grep", "ln", "mkdir", "mktemp", "mv", "rm", "sha256sum", "tee", "touch")) {
            install(tool);
        }
        program(path.resolve("id"), "echo 0");
        program(path.resolve("apt-get"), "echo apt-get ran");
        program(path.resolve("apt-cache"), "echo 'Candidate: 1'");
        // The last step of a run shows which programs it was given.
        program(path.resolve("mvn"), "exit 1");
        program(machine.resolve("jdk/bin/java"), "git; ssh-keygen; command -v micromamba; exit 1");
        program(machine.resolve("jdk/bin/javac"), "exit 0");
        TextFile.write(machine.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        for (String script : List.of("holdpoint", "e2e/test.sh")) {
            TextFile.write(clone.resolve(script), Files.readString(ROOT.resolve(script)));
        }
        serve(program(machine.resolve("stand-in"), MICROMAMBA));
    }

    private void serve(Path standIn) throws IOException {
        byte[] content = Files.readAllBytes(standIn);
        checksum = Command.of("sha256sum", standIn.toString()).run().substring(0, 64);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        // GitHub redirects the download of a release's file.
        server.createContext("/release", exchange -> {
            requests.incrementAndGet();
            exchange.getResponseHeaders().add("Location", "/storage");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        server.createContext("/storage", exchange -> {
            exchange.sendResponseHeaders(200, content.length);
            exchange.getResponseBody().write(content);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static Command.Result lookUp(String tool) {
        return Command.of("sh", "-c", "command -v " + tool).attempt();
    }

    private void install(String tool) throws IOException {
        Files.createSymbolicLink(
                path.resolve(tool), Path.of(lookUp(tool).output().strip()));
    }

    /** A machine may lack one of the two downloaders. The other then takes its place. */
    private void installDownloader(String preferred) throws IOException {
        install(Stream.of(preferred, "curl", "wget")
                .filter(tool -> lookUp(tool).ok())
                .findFirst()
                .orElseThrow(() -> new AssertionError("this test needs curl or wget")));
    }

    private static Path program(Path program, String script) {
        assertThat(TextFile.write(program, "#!/bin/sh\n" + script + "\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        return program;
    }

    private Command.Result run(String words) {
        List<String> line = new ArrayList<>(List.of(
                "env",
                "-i",
                "PATH=" + path,
                "HOME=" + home,
                "OSTYPE=linux-gnu",
                "HOLDPOINT_CACHE=" + cache,
                "HOLDPOINT_JAVA_HOME=" + path.resolveSibling("jdk"),
                "HOLDPOINT_MICROMAMBA_URL=http://127.0.0.1:"
                        + server.getAddress().getPort() + file,
                "HOLDPOINT_MICROMAMBA_SHA256=" + checksum,
                "/bin/bash",
                clone.resolve("holdpoint").toString()));
        line.addAll(List.of(words.split(" ")));
        Command.Result result = Command.of(line).attempt();
        assertThat(result.output()).doesNotContain("apt-get ran");
        return result;
    }

    private void assertUsesFetchedTools(String output) {
        assertThat(output)
                .contains(
                        "ran " + cache.resolve("tools/conda/git-2/bin/git"),
                        "ran " + cache.resolve("tools/conda/openssh-10/bin/ssh-keygen"),
                        cache.resolve("tools/micromamba-2.9.0-0/micromamba") + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"curl", "wget"})
    void missing_tools_are_fetched_once_and_the_home_stays_empty(String downloader) throws IOException {
        installDownloader(downloader);

        String first = run("test").output();
        String second = run("test").output();

        assertThat(first).contains("downloading micromamba from http://127.0.0.1", "installing git=2");
        assertUsesFetchedTools(first);
        assertThat(second).doesNotContain("downloading", "installing");
        assertUsesFetchedTools(second);
        assertThat(requests).hasValue(1);
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void a_cluster_gets_the_same_tools() throws IOException {
        installDownloader("curl");
        program(path.resolve("mvn"), "git; ssh-keygen; command -v micromamba; exit 1");

        assertUsesFetchedTools(run("dev up").output());
        assertUsesFetchedTools(run("version").output());
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev down", "demo --help", "test -h", "version"})
    void other_commands_download_nothing(String words) throws IOException {
        installDownloader("curl");

        assertThat(run(words).output()).doesNotContain("micromamba", "installing");
        assertThat(requests).hasValue(0);
    }

    @Test
    void the_users_conda_settings_apply_and_their_list_of_environments_is_unchanged() throws IOException {
        installDownloader("curl");
        TextFile.write(home.resolve(".condarc"), "channel_alias: https://mirror.example\n");
        TextFile.write(home.resolve(".conda/condarc"), "ssl_verify: company.pem\n");
        Path list = TextFile.write(home.resolve(".conda/environments.txt"), "/opt/mine\n");

        run("test");

        assertThat(cache.resolve("tools/conda/git-2/settings")).content().contains("mirror.example", "company.pem");
        assertThat(list).hasContent("/opt/mine");
        assertThat(home.resolve(".condarc")).exists();
    }

    @Test
    void a_copy_of_the_cache_does_not_depend_on_the_original() throws IOException {
        installDownloader("curl");
        run("test");
        Path copy = cache.resolveSibling("a copy");
        Command.of("cp", "-a", cache.toString(), copy.toString()).run();
        cache = copy;

        assertUsesFetchedTools(run("test").output());
        assertThat(requests).hasValue(1);
    }

    @Test
    void a_file_with_another_checksum_is_deleted_and_never_run() throws IOException {
        installDownloader("curl");
        String served = checksum;
        // The launcher then expects the checksum of the real release.
        checksum = "";

        Command.Result result = run("dev up");

        assertThat(result.output())
                .containsPattern("SHA-256 " + served + " instead of [0-9a-f]{64}")
                .doesNotContain("installing");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(cache.resolve("tools/micromamba-2.9.0-0")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"curl", "wget"})
    void a_failed_download_names_the_cause_and_the_way_on(String downloader) throws IOException {
        installDownloader(downloader);
        file = "/missing";

        Command.Result result = run("dev up");

        assertThat(result.output()).containsPattern("(error:|ERROR) 404").contains("on the PATH", "https_proxy");
        assertThat(result.exit()).isEqualTo(6);
        file = "/release";
        assertUsesFetchedTools(run("test").output());
    }

    @Test
    void without_a_downloader_the_tests_that_need_no_conda_client_still_run() {
        program(path.resolve("git"), "exit 0");
        program(path.resolve("ssh-keygen"), "exit 0");

        assertThat(run("test").output())
                .containsOnlyOnce("neither curl nor wget is on the PATH")
                .contains("will be skipped", "running tests");
        assertThat(run("test --fast").output()).doesNotContain("micromamba");
    }

    @Test
    void a_failed_installation_names_the_cause_and_the_way_on() {
        program(path.resolve("conda"), "echo 'certificate verify failed' >&2; exit 1");

        Command.Result result = run("test");

        assertThat(result.output())
                .contains(
                        "certificate verify failed",
                        "could not install git=2",
                        "~/.condarc",
                        "install the package git");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(requests).hasValue(0);
    }

    @Test
    void a_failed_download_of_maven_says_where_its_proxy_is_set() {
        program(
                path.resolve("mvn"),
                "echo '[ERROR] Could not transfer artifact a:b:pom:1: Connection refused'; exit 1");

        assertThat(run("version").output()).contains("Connection refused", "~/.m2/settings.xml");
    }
}
