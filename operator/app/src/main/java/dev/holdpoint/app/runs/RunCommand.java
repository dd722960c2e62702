package dev.holdpoint.app.runs;

import dev.holdpoint.app.process.ServerLimits;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.engine.TofuEngine;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.runner.Sidecar;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code run}: the entry point of Holdpoint's containers in a run pod. */
@Command(name = "run", description = "Works inside a run pod: as its sidecar, its render container or its wrapper.")
public final class RunCommand implements Callable<Integer> {
    /** How long a companion tries to reach the role that started it. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Supplier<RunDependencies> parts;

    @Parameters(index = "0", description = "plan, render or apply")
    private RunKind kind;

    @Option(names = "--as", required = true, description = "companion, render or wrapper")
    private Container as;

    @Option(names = "--root", hidden = true, description = "where the pod's volumes lie")
    private Path root = Path.of("/");

    public RunCommand(Supplier<RunDependencies> parts) {
        this.parts = parts;
    }

    /**
     * The command as a run pod's Job writes it, word for word. Each container of a pod starts with it, and the parser
     * alone would take longer than the rest of the start; any other words go through the parser.
     */
    public static Optional<RunCommand> literally(Path root, String... args) {
        List<String> words = List.of(args);
        for (RunKind kind : RunKind.values()) {
            for (Container as : Container.values()) {
                if (words.equals(List.of("run", kind.word(), "--as", as.name().toLowerCase(Locale.ROOT)))) {
                    RunCommand command = new RunCommand(() -> new PodDependencies(System.getenv()));
                    command.kind = kind;
                    command.as = as;
                    command.root = root;
                    return Optional.of(command);
                }
            }
        }
        return Optional.empty();
    }

    /** Which container of the pod this is. */
    enum Container {
        COMPANION,
        RENDER,
        WRAPPER
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        RunPaths paths = new RunPaths(root);
        if (RunRehearsal.isWarmPod(kind, System.getenv())) {
            RunRehearsal.whenIdle(kind, paths);
        }
        return switch (as) {
            case COMPANION -> sidecar(paths);
            case RENDER -> engine(paths, true);
            case WRAPPER -> engine(paths, false);
        };
    }

    private int engine(RunPaths paths, boolean render) throws IOException, InterruptedException {
        EngineRun run = new EngineRun(paths, new TofuEngine(), System.err);
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(run::interrupted));
        return run.run(kind, render);
    }

    /** Listens until the kubelet ends the pod; what is left to hand over then, is handed over within its grace period. */
    private int sidecar(RunPaths paths) throws IOException, InterruptedException {
        ServerLimits.set();
        RunDependencies adapters = parts.get();
        RunClient line = adapters.line(paths);
        RunLogs.LogSink output = switch (kind) {
            case PLAN -> line::deliverLog;
            case RENDER -> RunLogs.LogSink.NONE;
            case APPLY -> adapters.applyLog();
        };
        Sidecar sidecar = new Sidecar(
                kind,
                new Sidecar.Parts(paths, line, new TofuEngine(), PATIENCE, System.err).storing(output),
                assignment -> adapters.gate(paths, assignment));
        sidecar.start();
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(sidecar::close));
        new CountDownLatch(1).await();
        return EngineRun.DONE;
    }
}
