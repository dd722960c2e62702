package dev.holdpoint.e2e.dist;

import static dev.holdpoint.e2e.dist.TestArchive.CORPUS;
import static dev.holdpoint.e2e.dist.TestArchive.IMAGE;
import static dev.holdpoint.e2e.dist.TestArchive.ROOT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.cli.folder.Home;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.dist.PortableArchive;
import dev.holdpoint.devtools.dist.ReleaseInfo;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The unpacked portable archive, outside the checkout and in a folder with a space. {@code -Dholdpoint.java} names another Java home. */
@Timeout(180)
class PortableArchiveTest {
    private static final Path JAVA = Path.of(System.getProperty("holdpoint.java", System.getProperty("java.home")));
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private static Path machine;

    private static Path home;
    private static Path path;

    @TempDir
    private Path folder;

    @BeforeAll
    static void unpack() throws IOException {
        ReleaseInfo release = ReleaseInfo.of(ROOT, Optional.of(IMAGE));
        Path archive = PortableArchive.write(ROOT, release, List.of(), machine.resolve("build"));
        Path tools = Files.createDirectory(machine.resolve("my tools"));
        Command.of("unzip", "-q", archive.toString()).in(tools).run();
        home = tools.resolve(release.name());

        path = Files.createDirectory(machine.resolve("path"));
        Files.createSymbolicLink(path.resolve("holdpoint"), path.relativize(home.resolve("bin/holdpoint")));
        Files.createSymbolicLink(path.resolve("java"), JAVA.resolve("bin/java"));
        for (String tool : List.of("readlink", "git", "ssh-keygen")) {
            Files.createSymbolicLink(
                    path.resolve(tool),
                    Path.of(Command.of("sh", "-c", "command -v " + tool).run().strip()));
        }
    }

    private List<String> line(String... words) {
        List<String> line = new ArrayList<>(List.of("env", "-i", "PATH=" + path, "HOME=" + folder));
        line.addAll(List.of(words));
        return line;
    }

    private Command.Result run(String... words) {
        return Command.of(line(words)).in(folder).attempt();
    }

    @Test
    void review_reads_a_plan() throws IOException {
        Files.copy(CORPUS.resolve("03-destroy-all.json"), folder.resolve("my plan.json"));

        Command.Result review = run("holdpoint", "review", "my plan.json");

        assertThat(review.output()).contains("aws_db_instance").doesNotContain("WARNING");
        assertThat(review.exit()).isEqualTo(4);
    }

    @Test
    void the_hook_denies_a_destroy_and_passes_a_plan() throws IOException {
        assertThat(JSON.readTree(hook("terraform destroy")).findValuesAsText("permissionDecision"))
                .containsExactly("deny");
        assertThat(hook("terraform plan")).doesNotContain("deny");
    }

    private String hook(String command) {
        byte[] call = ("{\"tool_input\": {\"command\": \"" + command + "\"}}").getBytes(UTF_8);
        return Processes.must(folder, call, line("holdpoint", "hook", "claude").toArray(String[]::new));
    }

    @Test
    void the_mcp_server_checks_a_plan_and_ends_with_its_input() throws Exception {
        Files.copy(CORPUS.resolve("03-destroy-all.json"), folder.resolve("plan.json"));
        Process server = new ProcessBuilder(line("holdpoint", "mcp", "--kubeconfig=no-cluster"))
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader answers = server.inputReader(UTF_8)) {
            try (PrintWriter requests = new PrintWriter(server.getOutputStream(), true, UTF_8)) {
                requests.println("""
                        {"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": {"protocolVersion": "2025-06-18", \
                        "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}}}""");
                assertThat(JSON.readTree(answers.readLine())
                                .at("/result/serverInfo/name")
                                .asText())
                        .isEqualTo("holdpoint");
                requests.println("""
                        {"jsonrpc": "2.0", "method": "notifications/initialized"}
                        {"jsonrpc": "2.0", "id": 2, "method": "tools/call", \
                        "params": {"name": "check_plan", "arguments": {"planFile": "plan.json"}}}""");
                JsonNode result = JSON.readTree(answers.readLine()).path("result");
                assertThat(result.path("isError").asBoolean())
                        .as(result.toString())
                        .isFalse();
                assertThat(result.path("structuredContent").toString()).contains("refused", "aws_db_instance");
            }
            assertThat(server.waitFor()).isZero();
        } finally {
            server.destroy();
        }
    }

    @Test
    void approve_signs_and_pushes_a_vote() throws IOException {
        GitShop git = new GitShop(Files.createDirectory(folder.resolve("my shop")));
        Path clone = git.clone("infra");
        Instant expires = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
        Path page = Files.createDirectories(clone.resolve(".holdpoint/changes/agents/more-memory"));
        Files.write(page.resolve("REVIEW.md"), Shop.REVIEW);
        Files.writeString(
                page.resolve("APPROVE.txt"),
                new String(git.shop.template(1).render(), US_ASCII).replaceFirst("Expires: .*", "Expires: " + expires));
        Files.writeString(
                page.resolve("plan.json"),
                "{\"format\": \"holdpoint.dev/plan/v1\", \"verdict\": \"humans\", \"refusedBy\": []}");
        Processes.must(clone, "git", "add", "-A");
        Processes.must(
                clone,
                "git",
                "-c",
                "user.name=operator",
                "-c",
                "user.email=operator@shop.example",
                "commit",
                "-qm",
                "Preview");
        Processes.must(clone, "git", "push", "-q", "origin", "HEAD:refs/heads/holdpoint/agents/more-memory");

        Command.Result vote = run(
                "holdpoint",
                "approve",
                "agents/more-memory",
                "--as=ada",
                "--key=" + git.shop.keyFile("ada"),
                "--repo=" + clone,
                "--plan=" + git.shop.template(1).pins().plan().hex());

        assertThat(vote.exit()).as(vote.output()).isZero();
        assertThat(Processes.must(git.server, "git", "cat-file", "tag", "holdpoint/agents/more-memory/r1/ada/1"))
                .contains("Decision: approve\n", "-----BEGIN SSH SIGNATURE-----");
    }

    @Test
    void an_old_java_is_passed_over_unless_it_was_named() {
        Path old = folder.resolve("java 17");
        assertThat(TextFile.write(old.resolve("bin/java"), "#!/bin/sh\necho 'openjdk version \"17.0.9\"' >&2\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();

        assertThat(run("JAVA_HOME=" + old, "holdpoint", "version").output()).startsWith("holdpoint ");
        assertThat(run("HOLDPOINT_JAVA_HOME=" + old, "holdpoint", "version"))
                .isEqualTo(
                        new Command.Result(6, "holdpoint: HOLDPOINT_JAVA_HOME=" + old + " is no Java 21 or newer\n"));
    }

    @Test
    void it_has_the_chart_and_the_windows_launchers_but_no_native_program() throws IOException {
        assertThat(new Home(home).image()).contains(IMAGE);
        assertThat(new Home(home).chart().resolve("values.yaml")).content().contains(IMAGE);
        assertThat(new Home(home).helm()).isEmpty();
        assertThat(home.resolve("runtime")).doesNotExist();
        assertThat(home.resolve("bin").toFile().list())
                .containsExactlyInAnyOrder("holdpoint", "holdpoint.cmd", "kubectl-holdpoint", "kubectl-holdpoint.cmd");
        assertThat(Files.readString(home.resolve("bin/holdpoint.cmd"), US_ASCII))
                .startsWith("@echo off\r\n")
                .doesNotContainPattern("[^\r]\n");
    }
}
