package dev.holdpoint.e2e.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.adopt.LocalModuleDownloads;
import dev.holdpoint.cli.check.ScanCommand;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.e2e.git.ModuleServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdpoint scan} downloads modules as the operator does. */
final class ScanModulesTest {
    private static final String NET = "acme/net/aws";
    private static final String PROGRAM =
            "data \"external\" \"zip\" { program = [\"python3\", \"${path.module}/package.py\"] }\n";

    @TempDir
    Path folder;

    private ModuleServer server;

    @BeforeEach
    void start() throws IOException {
        server = new ModuleServer(folder.resolve("server"), new Authority(folder.resolve("pki")));
        Files.writeString(
                folder.resolve("stack.yaml"), """
   apiVersion: holdpoint.dev/v1alpha1
   kind: InfrastructureStack
   metadata: {name: prod}
   spec:
     version: 1
     repository: infra
     path: prod
     engine: {name: OpenTofu}
     providers: [{source: hashicorp/external}]
     stage: Production
     requesters: [a]
     accounts: {plan: a, apply: b}
     policies: [p]
     capabilities: {}
     moduleDownloads: %s
   """.formatted(new ObjectMapper().writeValueAsString(server.settings())));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void publish(String version, String... files) throws IOException {
        server.release("net", version, files);
        server.publish(NET, version, server.source("net", version));
    }

    /** Scans a change from version 1.0.0 to this one. */
    private Cli bumpTo(String version, String... more) throws IOException {
        for (Map.Entry<String, String> side :
                Map.of("base", "1.0.0", "head", version).entrySet()) {
            Files.writeString(
                    Files.createDirectories(folder.resolve(side.getKey() + "/prod"))
                            .resolve("main.tf"),
                    "module \"net\" {\n  source = \"" + NET + "\"\n  version = \"" + side.getValue() + "\"\n}\n");
        }
        return Cli.run(
                new ScanCommand(),
                Stream.concat(
                                Stream.of(
                                        "prod",
                                        "--stack",
                                        folder + "/stack.yaml",
                                        "--repo",
                                        folder + "/head",
                                        "--base",
                                        folder + "/base"),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    @Test
    void a_bump_needs_a_person_only_if_it_alters_a_capability() throws IOException {
        publish("1.0.0", "main.tf", PROGRAM, "package.py", "print('{}')");
        publish("1.1.0", "more.tf", "locals {}", "CHANGELOG.md", "1.1.0", "examples/a/run.sh", "true");
        publish("1.2.0", "package.py", "import os");

        assertThat(bumpTo("1.0.0", "--offline").exit()).isZero();
        assertThat(server.requests).isEmpty();
        assertThat(bumpTo("1.1.0"))
                .satisfies(it -> assertThat(it.exit()).as(it.output()).isZero());
        assertThat(bumpTo("1.2.0"))
                .returns(3, Cli::exit)
                .extracting(Cli::output)
                .asString()
                .contains("capability-program");
        assertThat(bumpTo("9.0.0"))
                .returns(4, Cli::exit)
                .extracting(Cli::output)
                .asString()
                .contains("module-download", "main.tf:1");
    }

    @Test
    void a_private_registry_takes_its_token_from_the_environment() throws IOException {
        publish("1.0.0", "main.tf", "locals {}");
        server.protect("/", "s3cr3t");
        assertThat(bumpTo("1.0.0"))
                .returns(2, Cli::exit)
                .extracting(Cli::output)
                .asString()
                .contains("HTTP 401");

        StackSpec stack = new StackSpec();
        stack.moduleDownloads = server.settings();
        LocalModuleDownloads downloads =
                new LocalModuleDownloads(Map.of("TF_TOKEN_" + server.host().replace('.', '_'), "s3cr3t\n"));
        assertThat(downloads
                        .of(stack)
                        .get(new ModuleRequest(NET, ""))
                        .orElseThrow()
                        .files())
                .extracting(TreeEntry::rawPath)
                .containsExactly("main.tf");
    }
}
