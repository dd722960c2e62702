package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.app.main.Holdpoint;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.Release;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The official Python client drives {@code holdpoint mcp} with an agent's token; {@code mcp/agent.py} has its steps. */
@AtThePlace
final class McpOnClusterTest {
    private static final String CLIENT_VERSION = "2.3.0";

    @Test
    void an_agent_reads_a_refusal_revises_its_change_and_sees_it_applied(TestInstallation place, @TempDir Path folder)
            throws Exception {
        String python = python();
        Path script = folder.resolve("agent.py");
        try (InputStream source = getClass().getResourceAsStream("/mcp/agent.py")) {
            Files.copy(source, script);
        }
        String kubeconfig = folder.resolve("agent.kubeconfig").toString();
        assertThat(Holdpoint.run(
                        "agent",
                        "kubeconfig",
                        "claude",
                        "--out",
                        kubeconfig,
                        "--kubeconfig",
                        place.cluster().kubeconfig(Release.INSTALLER).toString()))
                .isZero();
        place.first();
        Voter author = place.voter("cleo");
        author.fetch();
        author.git("checkout", "-q", "-B", "by-mcp", "origin/main");

        Path toApprove = folder.resolve("to-approve");
        Command client = Command.of(
                        python,
                        script.toString(),
                        toApprove.toString(),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Holdpoint.class.getName(),
                        "mcp",
                        "--kubeconfig",
                        kubeconfig)
                .in(author.folder())
                .within(Duration.ofMinutes(10));
        FutureTask<Command.Result> agent = new FutureTask<>(client::attempt);
        Thread.ofVirtual().start(agent);
        try {
            TestInstallation.until(
                    () -> "the agent's change waits for approval",
                    () -> agent.isDone()
                            || TextFile.readIfThere(toApprove).orElse("").endsWith("\n"));
            if (agent.isDone()) {
                throw new AssertionError(
                        "the agent ended before any approval:\n" + agent.get().output());
            }
            String change = Files.readString(toApprove).strip();
            assertThat(States.text(place)).doesNotContain("from-mcp");
            place.approve(change);
            assertThat(agent.get().ok()).as(agent.get().output()).isTrue();
            place.awaitCleanEnd(change);
            assertThat(States.text(place)).contains("from-mcp");
        } finally {
            Files.deleteIfExists(author.folder().resolve("stacks/shop/by-mcp.tf"));
        }
    }

    private static String python() {
        Path home = Cache.ofThisMachine().folder("mcp-client").resolve(CLIENT_VERSION);
        String python = home.resolve("bin/python").toString();
        assumeTrue(
                (Files.exists(home.resolve("bin/pip"))
                                || Command.of("python3", "-m", "venv", home.toString())
                                        .attempt()
                                        .ok())
                        && Command.of(
                                        python,
                                        "-m",
                                        "pip",
                                        "install",
                                        "--quiet",
                                        "--disable-pip-version-check",
                                        "mcp==" + CLIENT_VERSION)
                                .within(Duration.ofMinutes(10))
                                .attempt()
                                .ok(),
                "the MCP client could not be fetched (Python 3 with venv, and PyPI)");
        return python;
    }
}
