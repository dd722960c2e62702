package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.app.process.OutboundDefaults;
import dev.holdpoint.cli.adopt.LocalModuleDownloads;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.e2e.cluster.TunnelProxy;
import dev.holdpoint.e2e.git.ModuleServer;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.gitea.GiteaForge;
import dev.holdpoint.ports.run.OutboundSettings;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.review.engine.TofuEngine;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.MemoryGate;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real clients reach a server whose name only the proxy knows, and whose certificate only the extra authority signed. */
class ProxyAndAuthoritiesTest {
    private static final String URL = "https://" + ModuleServer.NAME;

    @TempDir
    private Path folder;

    private ModuleServer server;
    private TunnelProxy proxy;
    private String authority;

    @BeforeEach
    void start() throws IOException {
        Authority own = new Authority(folder.resolve("pki"));
        server = new ModuleServer(folder.resolve("server"), own);
        proxy = new TunnelProxy("127.0.0.1", Map.of(ModuleServer.NAME + ":443", server.host()));
        authority = Files.readString(own.certificateFile()).replaceAll("-----[A-Z ]+-----|\\s", "");
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
        server.close();
    }

    private Map<String, String> environment(String... authorities) {
        return new OutboundSettings(proxy.url(), List.of(), List.of(authorities)).environment();
    }

    /** A process of its own, because the settings become the JVM's defaults. */
    static final class Clients {
        private Clients() {}

        public static void main(String[] args) throws IOException, GeneralSecurityException {
            OutboundDefaults.install(System.getenv());
            StackSpec stack = new StackSpec();
            stack.moduleDownloads = new ModuleDownloads();
            stack.moduleDownloads.registry = URL;
            assertThat(new LocalModuleDownloads(Map.of()).of(stack).get(new ModuleRequest("acme/net/aws", "")))
                    .isPresent();
            new GiteaForge(new ForgeAddress(URL, "shop", "infra"), "token", Optional.empty(), Clock.systemUTC()).get(1);
            System.exit(0);
        }
    }

    private Command.Result clients(Map<String, String> environment) {
        Command command = Command.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Clients.class.getName())
                .within(Duration.ofMinutes(2));
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            command = command.with(variable.getKey(), variable.getValue());
        }
        return command.attempt();
    }

    @Test
    void downloads_git_and_the_forge_client_use_both() throws IOException {
        server.release("net", "v1.0.0", "main.tf", "output \"a\" { value = 1 }\n");
        server.publish("acme/net/aws", "1.0.0", "git::" + URL + "/net.git?ref=v1.0.0");
        server.serve("/api/v1/repos/shop/infra/pulls", "[]".getBytes(StandardCharsets.UTF_8));

        assertThat(clients(environment()).output()).contains("the TLS handshake failed", "extraCAs");
        assertThat(server.requests).isEmpty();

        Command.Result result = clients(environment(authority));
        assertThat(result.ok()).as(result.output()).isTrue();
        assertThat(server.requests)
                .contains("/v1/modules/acme/net/aws/versions", "/net.git/git-upload-pack")
                .anyMatch(request -> request.startsWith("/api/v1/repos/shop/infra/pulls/1"));
    }

    @Test
    void a_certificate_that_cannot_be_read_is_named() {
        assertThat(clients(environment(authority, "AAAA")).output())
                .contains("certificate 2 of the value extraCAs cannot be read");
    }

    @Test
    void the_engine_uses_both_and_reaches_its_own_state_directly() throws IOException, InterruptedException {
        server.serve("/state", """
                {"version": 4, "serial": 1, "lineage": "x", "outputs": {}, "resources": []}""".getBytes(StandardCharsets.UTF_8));
        Map<String, byte[]> stack = PlayedPod.stack("""
                data "terraform_remote_state" "far" {
                  backend = "http"
                  config  = { address = "%s/state" }
                }
                """.formatted(URL));
        Assignment assignment = PlayedPod.assignment(stack, Optional.empty(), Optional.empty())
                .in(Map.of("SSL_CERT_FILE", "/dev/null"));

        try (PlayedPod pod =
                new PlayedPod(folder.resolve("pod"), RunKind.PLAN, assignment, new MemoryGate()).sidecar()) {
            PrintStream log = new PrintStream(pod.log, true, StandardCharsets.UTF_8);
            new EngineRun(pod.paths, new TofuEngine(), log, environment(authority)).run(RunKind.PLAN, false);

            assertThat(pod.plan()).isNotEmpty();
        }
        assertThat(server.requests).anyMatch(request -> request.startsWith("/state"));
        assertThat(proxy.requests).extracting(TunnelProxy.Request::target).containsOnly(ModuleServer.NAME + ":443");
    }
}
