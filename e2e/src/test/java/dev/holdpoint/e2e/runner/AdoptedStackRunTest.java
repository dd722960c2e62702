package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.ToolsSpec;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.review.derive.CloudEnvironment;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.MemoryGate;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Features of existing repositories, through plan and apply with each engine, as a downloaded release. */
@ParameterizedClass
@MethodSource("dev.holdpoint.e2e.runner.StackInputsRunTest#engines")
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AdoptedStackRunTest {
    /** Port 1 on loopback refuses the connection, should an engine try to use the block. */
    private static final String CLOUD = """
            terraform {
              cloud {
                hostname     = "127.0.0.1:1"
                organization = "acme"
                workspaces {
                  %s
                }
              }
            }
            resource "terraform_data" "queue" {}
            """;

    @Parameter
    RealEngine engine;

    @TempDir
    Path folder;

    private final StackSpec stack = new StackSpec();
    private final Map<String, byte[]> files = new HashMap<>();

    @ParameterizedTest
    @ValueSource(strings = {"name = \"shop\"", "tags = [\"shop\"]"})
    void a_cloud_block_is_overridden_and_the_state_is_holdpoints(String workspaces) throws Exception {
        file("main.tf", CLOUD.formatted(workspaces));

        JsonNode state = new ObjectMapper().readTree(applied());

        assertThat(state.at("/resources/0/name").asText()).isEqualTo("queue");
        assertThat(state.path("terraform_version").asText()).isEqualTo(engine.version());
    }

    @Test
    void the_plan_of_a_configuration_with_a_cloud_block_is_not_refused(@TempDir Path keys) throws Exception {
        PlayedStack played = new PlayedStack(folder, engine, new Shop(keys))
                .file("stacks/shop/main.tf", CLOUD.formatted("name = \"shop\""));
        played.spec.capabilities = new CapabilitiesSpec();

        assertThat(played.preview(played.plan()).derived().verdict().findings())
                .filteredOn(found -> found.severity() == Severity.REFUSE)
                .extracting(Finding::rule)
                // The played change declares no intent.
                .isSubsetOf("undeclared-effect");
    }

    @Test
    void a_script_of_the_repository_runs_and_finds_the_tools_first() throws Exception {
        stack.tools = new ToolsSpec();
        stack.tools.image = "registry.example/tools@sha256:" + "a".repeat(64);
        Path result = folder.resolve("result");
        file("scripts/greet", "#!/bin/sh\nuname > " + result + "\n");
        file("main.tf", """
                resource "terraform_data" "greeting" {
                  provisioner "local-exec" {
                    command = "./scripts/greet"
                  }
                }
                """);

        assertThat(applied()).contains("greeting").doesNotContain("tainted");
        assertThat(result).hasContent("a tool");
    }

    private void file(String path, String text) {
        files.put("stacks/shop/" + path, text.getBytes(StandardCharsets.UTF_8));
    }

    /** The state after a plan and its apply. */
    private String applied() throws IOException, InterruptedException {
        byte[] plan;
        try (PlayedPod pod = pod(RunKind.PLAN, Optional.empty())) {
            pod.sidecar().wrapper();
            plan = pod.plan();
        }
        Files.move(folder.resolve("pod"), folder.resolve("planned"));
        try (PlayedPod pod = pod(RunKind.APPLY, Optional.of(plan))) {
            assertThat(pod.sidecar().render()).as(pod::log).isEqualTo(EngineRun.DONE);
            assertThat(pod.wrapper()).as(pod::log).isEqualTo(EngineRun.DONE);
            return new String(pod.gate.newest(), StandardCharsets.UTF_8);
        }
    }

    /** A pod as the sidecar and the tools container leave it. */
    private PlayedPod pod(RunKind kind, Optional<byte[]> plan) throws IOException {
        String lock = "# program tofu 1.0.0 h1:" + "A".repeat(43) + "=\n";
        RunApi.Assignment assignment =
                engine.assignment(files, lock, Optional.empty(), plan).in(CloudEnvironment.of("shop", kind, stack));
        PlayedPod pod = new PlayedPod(folder.resolve("pod"), kind, assignment, new MemoryGate())
                .engineIsDownloaded(engine.binary());
        Path tool = Files.createDirectories(pod.paths.tools()).resolve("uname");
        Files.writeString(tool, "#!/bin/sh\necho a tool\n");
        Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("r-xr-xr-x"));
        return pod;
    }
}
