package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.MemoryGate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** Runs the real sidecar, wrapper and OpenTofu in a folder, for tests outside this package. */
public final class EnginePods {

    private final Path folder;

    public EnginePods(Path folder) {
        this.folder = folder;
    }

    /** For a stack's {@code engine.sha256}. */
    public static String engineDigest() throws IOException {
        return Sha256.of(("#!/bin/sh\n" + launcher()).getBytes(StandardCharsets.UTF_8))
                .hex();
    }

    /** Each run copies and hashes its engine, which for the binary itself takes longer than a small plan. */
    private static String launcher() {
        return "exec '" + PlayedPod.engine() + "' \"$@\"\n";
    }

    /** The product of a plan or render run. */
    public Delivery product(RunKind kind, Assignment given) throws IOException, InterruptedException {
        try (PlayedPod pod = pod(kind, given).sidecar()) {
            pod.wrapper();
            return pod.product();
        }
    }

    /** An apply run behind this gate. */
    public void apply(Assignment given, Function<Assignment, ApplyGate> gate) throws IOException, InterruptedException {
        try (PlayedPod pod = pod(RunKind.APPLY, given).sidecar(gate)) {
            assertThat(pod.render()).as(pod::log).isEqualTo(EngineRun.DONE);
            pod.wrapper();
        }
    }

    /** A plan records absolute paths, so every run has the same folder. */
    private PlayedPod pod(RunKind kind, Assignment given) throws IOException {
        Path root = folder.resolve("pod");
        if (Files.exists(root)) {
            Files.move(root, folder.resolve("ended-" + System.nanoTime()));
        }
        PlayedPod pod = new PlayedPod(root, kind, given, new MemoryGate());
        pod.swapEngine(launcher());
        return pod;
    }
}
