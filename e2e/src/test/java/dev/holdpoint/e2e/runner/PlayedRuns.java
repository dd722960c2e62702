package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.MemoryGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Plan, render and apply of one stack after another, with a real engine; all must go well. */
record PlayedRuns(Path folder, RealEngine engine) {
    byte[] plan(Map<String, byte[]> files, Optional<byte[]> state) throws IOException, InterruptedException {
        return plan(files, state, "");
    }

    /** @param option of {@code plan} that none of our runs gives, as {@code -destroy}; none when empty */
    byte[] plan(Map<String, byte[]> files, Optional<byte[]> state, String option)
            throws IOException, InterruptedException {
        try (PlayedPod pod = pod(RunKind.PLAN, files, state, Optional.empty())) {
            if (!option.isEmpty()) {
                pod.engineIs(
                        "case $1 in plan) set -- \"$@\" " + option + ";; esac; exec " + engine.binary() + " \"$@\"");
            }
            assertThat(pod.sidecar().wrapper()).as(pod::log).isEqualTo(EngineRun.DONE);
            return pod.plan();
        }
    }

    /** What {@code show -json} says of a plan. */
    byte[] rendered(byte[] plan) throws IOException, InterruptedException {
        try (PlayedPod pod = pod(RunKind.RENDER, Map.of(), Optional.empty(), Optional.of(plan))) {
            assertThat(pod.sidecar().wrapper()).as(pod::log).isEqualTo(EngineRun.DONE);
            return switch (pod.product()) {
                case Delivery.Rendered json -> json.json();
                case Delivery other -> throw new AssertionError(other.toString());
            };
        }
    }

    MemoryGate apply(Map<String, byte[]> files, byte[] plan, Optional<byte[]> state)
            throws IOException, InterruptedException {
        try (PlayedPod pod = pod(RunKind.APPLY, files, state, Optional.of(plan))) {
            assertThat(pod.sidecar().render()).as(pod::log).isEqualTo(EngineRun.DONE);
            assertThat(pod.wrapper()).as(pod::log).isEqualTo(EngineRun.DONE);
            assertThat(pod.delivered).isEmpty();
            return pod.gate;
        }
    }

    /** Plan and apply work below the same absolute folder, each on volumes of its own. */
    private PlayedPod pod(RunKind kind, Map<String, byte[]> files, Optional<byte[]> state, Optional<byte[]> plan)
            throws IOException {
        Path root = folder.resolve("pod");
        if (Files.exists(root)) {
            Files.move(root, folder.resolve("ended-" + System.nanoTime()));
        }
        return new PlayedPod(root, kind, engine.assignment(files, "", state, plan), new MemoryGate()).engineIs(engine);
    }
}
