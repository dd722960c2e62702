package dev.holdpoint.runner;

import dev.holdpoint.ports.Engine;
import dev.holdpoint.ports.FileDigest;
import dev.holdpoint.ports.RunPaths;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Runs the engine's commands for a plan, a rendering or an apply. A plan or rendering has a time limit; an apply has none. */
final class EngineCommands {
    /** The phase in which the engine's providers call their clouds. */
    static final String PLAN = "plan";

    private final RunPaths paths;
    private final Engine engine;
    private volatile Process killable;

    EngineCommands(RunPaths paths, Engine engine) {
        this.paths = paths;
        this.engine = engine;
    }

    /** Kills a running plan or rendering, never an apply. */
    void kill() {
        Process running = killable;
        if (running != null) {
            EngineProcess.kill(running);
        }
    }

    WrapperResult plan(RunConfig runConfig) throws IOException, InterruptedException {
        Path folder = WorkDir.stack(paths, runConfig.stackPath());
        EngineProcess process = process(folder, paths.data(), runConfig, runConfig.environment());
        long end =
                System.nanoTime() + Duration.ofSeconds(runConfig.limitSeconds()).toNanos();
        WrapperResult init = init(folder, process, engine.init(runConfig.options()), end);
        return init.well() ? phase(PLAN, process, engine.plan(paths.plan(), runConfig.options()), end) : init;
    }

    WrapperResult show(RunConfig runConfig) throws IOException, InterruptedException {
        Path folder = WorkDir.rendering(paths);
        EngineProcess process = process(folder, folder.resolve(".data"), runConfig, Map.of());
        long end =
                System.nanoTime() + Duration.ofSeconds(runConfig.limitSeconds()).toNanos();
        Mirror mirror = new Mirror(paths, folder);
        // No init: show checks each package's hash itself, and hashing a large provider takes seconds.
        Optional<String> missing = mirror.install(folder.resolve(".data"));
        if (missing.isPresent()) {
            return WrapperResult.stalled("init", missing.get());
        }
        if (!isPlan(runConfig)) {
            return otherPlan();
        }
        WrapperResult shown = phase("show", process, engine.show(paths.plan()), end);
        return shown.well() ? shown : refusedPackage(mirror).orElse(shown);
    }

    WrapperResult apply(RunConfig runConfig) throws IOException, InterruptedException {
        Path folder = WorkDir.stack(paths, runConfig.stackPath());
        EngineProcess process = process(folder, paths.data(), runConfig, runConfig.environment());
        Mirror mirror = new Mirror(paths, folder);
        Optional<String> missing = mirror.lay();
        if (missing.isPresent()) {
            return WrapperResult.stalled("init", missing.get());
        }
        int init = process.start(engine.initWithoutBackend(runConfig.options()), EngineFiles.output(paths, "init"))
                .waitFor();
        if (init != 0) {
            return refusedPackage(mirror).orElse(WrapperResult.by("init", init));
        }
        missing = mirror.restore(paths.data());
        if (missing.isPresent()) {
            return WrapperResult.stalled("init", missing.get());
        }
        if (!isPlan(runConfig)) {
            return otherPlan();
        }
        return WrapperResult.by(
                "apply",
                process.start(engine.apply(paths.plan(), runConfig.options()), EngineFiles.output(paths, "apply"))
                        .waitFor());
    }

    /** Sets the engine up with the packages of its lock; where it refuses them, its words are replaced by clear ones. */
    private WrapperResult init(Path folder, EngineProcess process, List<String> arguments, long end)
            throws IOException, InterruptedException {
        Mirror mirror = new Mirror(paths, folder);
        Optional<String> missing = mirror.lay();
        if (missing.isPresent()) {
            return WrapperResult.stalled("init", missing.get());
        }
        WrapperResult init = phase("init", process, arguments, end);
        return init.well() ? init : refusedPackage(mirror).orElse(init);
    }

    /** The engine refused to be set up: because a package is another than its lock entry pins, when one is. */
    private static Optional<WrapperResult> refusedPackage(Mirror mirror) throws IOException {
        return mirror.otherPackage().map(why -> WrapperResult.stalled("init", why));
    }

    private WrapperResult phase(String phase, EngineProcess process, List<String> arguments, long end)
            throws IOException, InterruptedException {
        Process running = process.start(arguments, EngineFiles.output(paths, phase));
        killable = running;
        OptionalInt code = EngineProcess.within(running, end - System.nanoTime());
        return code.isPresent()
                ? WrapperResult.by(phase, code.getAsInt())
                : WrapperResult.trouble(
                        phase, "the engine's " + phase + " took longer than the time limit of the stack");
    }

    /** @param cloud what the engine finds its cloud by; nothing of it replaces what is the operator's own */
    private EngineProcess process(Path folder, Path data, RunConfig runConfig, Map<String, String> cloud) {
        Engine.Places places = new Engine.Places(
                data,
                paths.scratch(),
                WorkDir.cliConfig(paths),
                URI.create("http://127.0.0.1:" + runConfig.port() + LoopbackServer.STATE),
                runConfig.statePassword());
        Map<String, String> environment = new HashMap<>(cloud);
        environment.putAll(engine.environment(places));
        return new EngineProcess(paths.engine(), folder, environment);
    }

    private boolean isPlan(RunConfig runConfig) {
        return Files.isRegularFile(paths.plan(), LinkOption.NOFOLLOW_LINKS)
                && digest(paths.plan()).equals(runConfig.planSha256());
    }

    private static WrapperResult otherPlan() {
        return WrapperResult.trouble("start", "the plan file is not the one that was announced");
    }

    /** Digest of a file, read once; an empty text when it cannot be read, which equals no digest. */
    private static String digest(Path file) {
        try {
            return FileDigest.here(file).hex();
        } catch (IOException e) {
            return "";
        }
    }
}
