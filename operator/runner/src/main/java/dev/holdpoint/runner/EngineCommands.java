package dev.holdpoint.runner;

import dev.holdpoint.ports.FileDigest;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.scan.TerragruntFailure;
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
        long end =
                System.nanoTime() + Duration.ofSeconds(runConfig.limitSeconds()).toNanos();
        Optional<WrapperResult> unread = new BackendReader(
                        paths,
                        engine,
                        environment(paths.data(), runConfig, runConfig.environment()),
                        running -> within(running, end))
                .readAll();
        return unread.isPresent()
                ? unread.get()
                : plan(runConfig.withEnvironment(BackendReader.withoutSecretArguments(runConfig.environment())), end);
    }

    private WrapperResult plan(RunConfig runConfig, long end) throws IOException, InterruptedException {
        Path folder = WorkDir.stack(paths, runConfig.stackPath());
        EngineProcess process = process(folder, paths.data(), runConfig, runConfig.environment());
        TerragruntRun unit = unit(runConfig, running -> within(running, end));
        try {
            Engine.Options options = unit.render(runConfig.options());
            unit.hooks("before init");
            Mirror mirror = new Mirror(paths, folder);
            WrapperResult init = init(mirror, process, engine.init(options), end);
            if (!init.well()) {
                return init;
            }
            Mirror used = mirror.pruned();
            used.install(paths.data());
            unit.hooks("after init");
            unit.hooks("before plan");
            WrapperResult plan = phase(PLAN, process, engine.plan(paths.plan(), options), end);
            if (plan.well()) {
                used.pin();
                unit.hooks("after plan");
            }
            unit.removeGenerated();
            return plan.well() ? plan : refusedPackage(used).orElse(plan);
        } catch (TerragruntFailure e) {
            Files.writeString(EngineProcess.errors(EngineFiles.output(paths, "init")), e.asError());
            return WrapperResult.by("init", 1);
        }
    }

    private TerragruntRun unit(RunConfig runConfig, TerragruntRun.Waiter waiter) {
        return new TerragruntRun(
                paths, runConfig.stackPath(), environment(paths.data(), runConfig, runConfig.environment()), waiter);
    }

    WrapperResult show(RunConfig runConfig) throws IOException, InterruptedException {
        Path folder = WorkDir.rendering(paths);
        EngineProcess process = process(folder, folder.resolve(".data"), runConfig, Map.of());
        long end =
                System.nanoTime() + Duration.ofSeconds(runConfig.limitSeconds()).toNanos();
        Mirror mirror = new Mirror(paths, folder);
        Optional<String> missing = mirror.missing();
        if (missing.isPresent()) {
            return WrapperResult.stalled("init", missing.get());
        }
        if (!isPlan(runConfig)) {
            return otherPlan();
        }
        mirror.installForSavedPlan(folder.resolve(".data"));
        WrapperResult shown = phase("show", process, engine.show(paths.plan()), end);
        return shown.well() ? shown : refusedPackage(mirror).orElse(shown);
    }

    WrapperResult apply(RunConfig runConfig, EngineStop stop) throws IOException, InterruptedException {
        TerragruntRun unit = unit(runConfig, running -> OptionalInt.of(stop.await(running)));
        WrapperResult applied;
        try {
            applied = apply(runConfig, unit, stop);
        } catch (TerragruntFailure e) {
            return WrapperResult.trouble("init", e.getMessage());
        }
        try {
            if (applied.well()) {
                unit.hooks("after apply");
            }
            return applied;
        } catch (TerragruntFailure e) {
            return new WrapperResult("apply", 1, e.getMessage(), false);
        }
    }

    private WrapperResult apply(RunConfig runConfig, TerragruntRun unit, EngineStop stop)
            throws IOException, InterruptedException, TerragruntFailure {
        Path folder = WorkDir.stack(paths, runConfig.stackPath());
        EngineProcess process = process(folder, paths.data(), runConfig, runConfig.environment());
        Mirror mirror = new Mirror(paths, folder);
        Optional<String> missing = mirror.missing();
        if (missing.isPresent()) {
            return WrapperResult.stalled("init", missing.get());
        }
        Engine.Options options = unit.forApply(runConfig.options());
        unit.hooks("before init");
        mirror.layPlaceholders();
        int init = stop.await(process.start(engine.initWithoutBackend(options), EngineFiles.output(paths, "init")));
        if (init != 0) {
            return WrapperResult.by("init", init);
        }
        if (!isPlan(runConfig)) {
            return otherPlan();
        }
        // Not pruned: this init saw no state, and destroying a provider's last resource needs that provider.
        mirror.installForSavedPlan(paths.data());
        unit.hooks("after init");
        unit.hooks("before apply");
        if (!isPlan(runConfig)) {
            return otherPlan();
        }
        return stop.isRequested()
                ? WrapperResult.trouble("init", "stopped before the engine's apply began")
                : WrapperResult.by(
                        "apply",
                        stop.await(process.start(
                                engine.apply(paths.plan(), runConfig.options()), EngineFiles.output(paths, "apply"))));
    }

    private WrapperResult init(Mirror mirror, EngineProcess process, List<String> arguments, long end)
            throws IOException, InterruptedException {
        Optional<String> missing = mirror.missing();
        if (missing.isPresent()) {
            return WrapperResult.stalled("init", missing.get());
        }
        mirror.layPlaceholders();
        return phase("init", process, arguments, end);
    }

    /** Why the engine failed, if it is because a package differs from its lock entry. */
    private static Optional<WrapperResult> refusedPackage(Mirror mirror) throws IOException {
        return mirror.otherPackage().map(why -> WrapperResult.stalled("init", why));
    }

    private WrapperResult phase(String phase, EngineProcess process, List<String> arguments, long end)
            throws IOException, InterruptedException {
        OptionalInt code = within(process.start(arguments, EngineFiles.output(paths, phase)), end);
        return code.isPresent() ? WrapperResult.by(phase, code.getAsInt()) : WrapperResult.timedOut(phase);
    }

    private OptionalInt within(Process running, long end) throws InterruptedException {
        killable = running;
        return EngineProcess.within(running, end - System.nanoTime());
    }

    private EngineProcess process(Path folder, Path data, RunConfig runConfig, Map<String, String> cloud) {
        return new EngineProcess(paths.engine(), folder, environment(data, runConfig, cloud));
    }

    /** @param cloud what the engine finds its cloud by; nothing of it replaces what is the operator's own */
    private Map<String, String> environment(Path data, RunConfig runConfig, Map<String, String> cloud) {
        Engine.Places places = new Engine.Places(
                data,
                paths.scratch(),
                WorkDir.cliConfig(paths),
                URI.create("http://127.0.0.1:" + runConfig.port() + LoopbackServer.STATE),
                runConfig.statePassword());
        Map<String, String> environment = new HashMap<>(cloud);
        environment.putAll(engine.environment(places));
        return environment;
    }

    private boolean isPlan(RunConfig runConfig) {
        return Files.isRegularFile(paths.plan(), LinkOption.NOFOLLOW_LINKS)
                && digest(paths.plan()).equals(runConfig.planSha256());
    }

    private static WrapperResult otherPlan() {
        return WrapperResult.trouble("start", "the plan file does not match its digest");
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
