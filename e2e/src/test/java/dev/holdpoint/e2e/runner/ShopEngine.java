package dev.holdpoint.e2e.runner;

import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.testing.MemoryGate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Plays the shop's plan and render runs with the real engine. */
public final class ShopEngine {
    private ShopEngine() {}

    /** The shop's settings name an invented engine binary; the run gets the real one. */
    public static Delivery run(
            Path folder, RunKind kind, Assignment given, Optional<byte[]> from, Optional<byte[]> plan) {
        try {
            Assignment real = new Assignment(
                    given.engine(),
                    given.engineVersion(),
                    PlayedPod.engineDigest().hex(),
                    given.stackPath(),
                    given.files(),
                    given.manifest(),
                    given.lockFile(),
                    from,
                    plan,
                    given.limitSeconds());
            real = real.with(real.inputs().withPlanFlags(given.inputs().planFlags()));
            try (PlayedPod pod =
                    new PlayedPod(Files.createTempDirectory(folder, "pod"), kind, real, new MemoryGate()).sidecar()) {
                pod.wrapper();
                return pod.product();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
