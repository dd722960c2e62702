package dev.holdpoint.e2e.dist;

import static dev.holdpoint.e2e.dist.TestArchive.CORPUS;
import static dev.holdpoint.e2e.dist.TestArchive.IMAGE;
import static dev.holdpoint.e2e.dist.TestArchive.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.folder.Home;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.dist.ReleaseInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The unpacked CLI archive, outside the checkout, in a folder with a space, and with no Java on the PATH. */
class CliArchiveTest {
    @TempDir
    private static Path folder;

    private static ReleaseInfo release;
    private static Path archive;
    private static Path home;
    private static Path path;

    @BeforeAll
    static void unpack() throws IOException {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        release = TestArchive.get().release();
        archive = TestArchive.get().file();
        Path tools = Files.createDirectory(folder.resolve("my tools"));
        Command.of("tar", "-xzf", archive.toString()).in(tools).run();
        home = tools.resolve(release.name());

        path = Files.createDirectory(folder.resolve("path"));
        link(home.resolve("bin/holdpoint"));
        link(home.resolve("bin/kubectl-holdpoint"));
        link(new GoTools(ROOT, cache, progress).binary(GoTool.KUBECTL));
        link(Path.of(Command.of("sh", "-c", "command -v readlink").run().strip()));
    }

    private static void link(Path program) throws IOException {
        Files.createSymbolicLink(path.resolve(program.getFileName()), program);
    }

    private static Command.Result run(String... words) {
        List<String> line = new ArrayList<>(List.of("env", "-i", "PATH=" + path, "HOME=" + folder));
        line.addAll(List.of(words));
        return Command.of(line).in(folder).attempt();
    }

    @Test
    void it_prints_the_version_of_its_file_name() {
        assertThat(archive.getFileName().toString()).matches("holdpoint-[0-9].*-linux-(amd64|arm64)\\.tar\\.gz");
        assertThat(run("holdpoint", "version"))
                .isEqualTo(new Command.Result(0, "holdpoint " + release.version() + "\n"));
    }

    @Test
    void kubectl_runs_it_as_a_plugin_with_the_same_output_and_exit_code() {
        String plan = CORPUS.resolve("03-destroy-all.json").toString();

        Command.Result plugin = run("kubectl", "holdpoint", "check", plan);

        assertThat(plugin.exit()).as(plugin.output()).isEqualTo(4);
        assertThat(plugin).isEqualTo(run("holdpoint", "check", plan));
    }

    @Test
    void the_plugin_selects_a_cluster_with_the_options_of_kubectl() throws IOException {
        Files.writeString(folder.resolve("config"), """
                current-context: dev
                clusters: [{name: dev, cluster: {server: "https://127.0.0.1:1"}}]
                contexts: [{name: dev, context: {cluster: dev}}]
                """);

        assertThat(run("kubectl", "holdpoint", "doctor", "--kubeconfig", "config", "--context", "prod"))
                .isEqualTo(new Command.Result(2, "error: the kubeconfig has no context prod\n"));
    }

    @Test
    void the_runtime_maps_the_class_archive_after_it_was_moved() {
        assertThat(run("_JAVA_OPTIONS=-Xshare:on", "holdpoint", "version").exit())
                .isZero();
    }

    @Test
    void the_cli_finds_its_image_helm_chart_and_installer() {
        Home found = new Home(home);

        assertThat(found.image()).contains(IMAGE);
        assertThat(found.root().resolve("manifests/installer/rbac.yaml"))
                .hasSameTextualContentAs(ROOT.resolve("manifests/installer/rbac.yaml"));
        Command.Result rendered = run(
                found.helm().orElseThrow().toString(),
                "template",
                found.chart().toString(),
                "--set=rosterPin=" + "a".repeat(64) + ",installers={installer}");
        assertThat(rendered.exit()).as(rendered.output()).isZero();
        assertThat(rendered.output()).contains(IMAGE);
    }

    @Test
    void it_has_the_licences_of_what_it_redistributes() {
        assertThat(home.resolve("LICENSE")).isNotEmptyFile();
        assertThat(home.resolve("licenses/java/java.xml/LICENSE")).content().contains("CLASSPATH");
        assertThat(home.resolve("licenses/helm")).isDirectoryRecursivelyContaining("glob:**/helm/LICENSE*");
    }

    @Test
    void a_copied_launcher_says_to_link_it() throws IOException {
        Path copy = Files.createDirectories(folder.resolve("local/bin")).resolve("holdpoint");
        Files.copy(home.resolve("bin/holdpoint"), copy);

        Command.Result result = run(copy.toString(), "version");

        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.output()).contains("link to bin/holdpoint instead of copying it");
    }
}
