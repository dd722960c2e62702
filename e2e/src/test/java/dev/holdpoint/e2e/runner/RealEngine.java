package dev.holdpoint.e2e.runner;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.image.EngineProgram;
import dev.holdpoint.ports.run.RunApi.Assignment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * An engine of this machine.
 *
 * @param sha256 of its binary
 */
record RealEngine(EngineName name, String version, Path binary, String sha256) {
    private static final int LIMIT_SECONDS = 900;

    static RealEngine openTofu() throws IOException {
        return of(EngineProgram.at(PlayedPod.engine()));
    }

    /** The one of this name; empty where this machine has none. */
    static Optional<RealEngine> find(EngineName name) throws IOException {
        return switch (name) {
            case OpenTofu -> Optional.of(openTofu());
            case Terraform -> terraform();
        };
    }

    static Optional<RealEngine> terraform() throws IOException {
        Optional<EngineProgram> found = EngineProgram.terraform();
        return found.isEmpty() ? Optional.empty() : Optional.of(of(found.get()));
    }

    /** A release from conda-forge; empty where the machine has no conda client. */
    static Optional<RealEngine> ofConda(EngineName name, String version) throws IOException {
        Optional<Conda> conda = Conda.find(System.getenv());
        if (conda.isEmpty()) {
            return Optional.empty();
        }
        Cache cache = Cache.ofThisMachine();
        boolean tofu = name == EngineName.OpenTofu;
        Path prefix =
                conda.get().install(tofu ? "opentofu" : "terraform", version, cache, new Progress(System.out, cache));
        return Optional.of(of(EngineProgram.at(prefix.resolve(tofu ? "bin/tofu" : "bin/terraform"))));
    }

    private static RealEngine of(EngineProgram program) throws IOException {
        return new RealEngine(
                program.name(),
                program.version(),
                program.binary(),
                Sha256.of(Files.readAllBytes(program.binary())).hex());
    }

    /**
     * What a run of it is told about a tree whose stack lies in {@code stacks/shop}.
     *
     * @param lock dependency lock file; empty for a stack without providers
     */
    Assignment assignment(Map<String, byte[]> files, String lock, Optional<byte[]> state, Optional<byte[]> plan) {
        return new Assignment(
                name.name(),
                version,
                sha256,
                "stacks/shop",
                files,
                PlayedPod.manifest(files),
                lock,
                state,
                plan,
                LIMIT_SECONDS);
    }

    @Override
    public String toString() {
        return name + " " + version;
    }
}
