package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.RunPod;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.engine.TofuEngine;
import dev.holdpoint.testing.MemoryRunApi;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a companion leaves for the containers that start beside it, and what it does when it is started again. */
class SidecarTest {
    @TempDir
    Path root;

    private RunPaths paths;

    @BeforeEach
    void pod() {
        paths = new RunPaths(root);
    }

    private Sidecar sidecar() {
        return sidecar(UnaryOperator.identity());
    }

    /** @param answers what becomes of each answer of the role */
    private Sidecar sidecar(UnaryOperator<Optional<Assignment>> answers) {
        byte[] plan = "plan".getBytes(StandardCharsets.UTF_8);
        Assignment given =
                new Assignment("OpenTofu", "1", "ab", "", Map.of(), "", "", Optional.empty(), Optional.of(plan), 60);
        RunClient line = new MemoryRunApi(pod -> answers.apply(Optional.of(given)))
                .line(new RunPod(RunKind.RENDER, "ns", "pod", "uid", "job", "change", 1));
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return new Sidecar(
                RunKind.RENDER,
                new Sidecar.Parts(paths, line, new TofuEngine(), Duration.ofSeconds(5), nowhere),
                assignment -> {
                    throw new IllegalStateException("a render run has no gate");
                });
    }

    /** As if its process had been killed: nothing is handed over, but its port is free again. */
    private void startAndKill() throws IOException {
        try (Sidecar first = sidecar()) {
            first.start();
        }
    }

    @Test
    void the_wrapper_waits_for_a_brief_and_finds_it_whole() throws IOException, InterruptedException {
        assertThatThrownBy(() -> RunConfig.await(Sidecar.runConfig(paths), Duration.ofMillis(30)))
                .isInstanceOf(NoSuchFileException.class);
        startAndKill();
        RunConfig runConfig = RunConfig.await(Sidecar.runConfig(paths), Duration.ofSeconds(5));
        assertThat(runConfig.port()).isPositive();
        assertThat(runConfig.controlToken()).isNotEmpty();
    }

    @Test
    void killed_between_its_own_copy_and_the_wrappers_it_leaves_the_same_one_again() throws IOException {
        startAndKill();
        RunConfig first = RunConfig.read(Sidecar.runConfig(paths));
        Files.delete(Sidecar.runConfig(paths));
        startAndKill();
        assertThat(RunConfig.read(Sidecar.runConfig(paths))).isEqualTo(first);
    }

    @Test
    void a_brief_that_was_taken_is_not_left_where_the_engine_could_read_it() throws IOException {
        startAndKill();
        Files.writeString(Sidecar.taken(paths), "");
        Files.delete(Sidecar.runConfig(paths));
        startAndKill();
        assertThat(Sidecar.runConfig(paths)).doesNotExist();
    }

    /** An API server that was just started refuses everything; a role that does not know this pod does so for ever. */
    @Test
    void refused_once_it_asks_again_and_refused_twice_it_says_why_and_asks_no_more() throws IOException {
        Sidecar refused = sidecar(answer -> {
            throw new Stalled("the role does not know this pod");
        });
        assertThatThrownBy(refused::start).isInstanceOf(Stalled.class);
        assertThat(Sidecar.runConfig(paths)).doesNotExist();

        assertThatThrownBy(refused::start)
                .as("a pod that ends waits for nobody")
                .isInstanceOf(Stalled.class);
        assertThat(RunConfig.read(Sidecar.runConfig(paths)).stop()).isEqualTo("the role does not know this pod");

        refused.start();
        assertThat(RunConfig.read(Sidecar.runConfig(paths)).stop()).isEqualTo("the role does not know this pod");
    }

    @Test
    void refused_for_a_moment_it_begins_when_it_is_started_again() throws IOException {
        assertThatThrownBy(sidecar(answer -> {
                    throw new Stalled("forbidden");
                })::start)
                .isInstanceOf(Stalled.class);
        startAndKill();
        assertThat(RunConfig.read(Sidecar.runConfig(paths)).stop()).isEmpty();
    }

    @Test
    void started_again_it_lays_nothing_out_twice() throws IOException {
        startAndKill();
        Files.writeString(paths.work().resolve("run/plan.out"), "the engine's words");
        startAndKill();
        assertThat(paths.work().resolve("run/plan.out")).hasContent("the engine's words");
    }
}
