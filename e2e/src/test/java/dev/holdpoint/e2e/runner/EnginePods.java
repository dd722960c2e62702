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
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Runs the real sidecar, wrapper and OpenTofu in a folder, for tests outside this package. */
public final class EnginePods {

    /** With this variable, the engine's apply fails before it changes anything. */
    private static final String FAIL = "QUOTA_EXCEEDED";

    private final Path folder;
    private final Path launcher;

    /** The providers that runs get. */
    public Optional<Path> mirror = Optional.empty();

    /** Variables that the engine gets besides those of its assignment, as from a Secret. */
    public Map<String, String> login = Map.of();

    public EnginePods(Path folder) {
        this.folder = folder;
        try {
            launcher = Files.writeString(Files.createTempFile(folder, "engine", ""), launcher());
            Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("r-xr-xr-x"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** For a stack's {@code engine.sha256}. */
    public static String engineDigest() throws IOException {
        return Sha256.of(launcher().getBytes(StandardCharsets.UTF_8)).hex();
    }

    private static String launcher() {
        return "#!/bin/sh\ncase \"$" + FAIL
                + " $*\" in yes*' apply '*) echo 'Error: quota exceeded' >&2; exit 1;; esac\n" + "exec '"
                + PlayedPod.engine() + "' \"$@\"\n";
    }

    /** The product of a plan or render run. */
    public Delivery product(RunKind kind, Assignment given) throws IOException, InterruptedException {
        try (PlayedPod pod =
                pod(kind, kind == RunKind.PLAN ? with(given, login) : given).sidecar()) {
            pod.wrapper();
            return pod.product();
        }
    }

    /** An apply run behind this gate. */
    public void apply(Assignment given, Function<Assignment, ApplyGate> gate) throws IOException, InterruptedException {
        try (PlayedPod pod = pod(RunKind.APPLY, with(given, login)).sidecar(any -> gate.apply(given))) {
            assertThat(pod.render()).as(pod::log).isEqualTo(EngineRun.DONE);
            pod.wrapper();
        }
    }

    /** The same with an engine that fails after the pod has taken the lock. */
    public void failToApply(Assignment given, Function<Assignment, ApplyGate> gate)
            throws IOException, InterruptedException {
        apply(with(given, Map.of(FAIL, "yes")), any -> gate.apply(given));
    }

    private static Assignment with(Assignment given, Map<String, String> more) {
        Map<String, String> environment = new HashMap<>(given.environment());
        environment.putAll(more);
        return given.in(environment);
    }

    /** A plan records absolute paths, so every run has the same folder. */
    private PlayedPod pod(RunKind kind, Assignment given) throws IOException {
        Path root = folder.resolve("pod");
        if (Files.exists(root)) {
            Files.move(root, folder.resolve("ended-" + System.nanoTime()));
        }
        PlayedPod pod = new PlayedPod(root, kind, given, new MemoryGate()).engineIsDownloaded(launcher);
        if (mirror.isPresent()) {
            Files.createSymbolicLink(pod.paths.providers(), mirror.get());
        }
        return pod;
    }
}
