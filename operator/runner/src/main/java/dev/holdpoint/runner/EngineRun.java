package dev.holdpoint.runner;

import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.runner.check.ConnectionCheck;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/**
 * Starts the engine, in a container without any token: as the wrapper of a plan, render or apply run, or as the render
 * container of an apply pod. The binary is hashed before it starts, and the plan file is hashed in this same process. A
 * plan or render that takes too long is killed. An apply is signalled only when a person stops it. When its pod is told
 * to end, this process waits for the apply, because even a graceful stop can orphan cloud resources.
 */
public final class EngineRun {
    /** Done and handed over. */
    public static final int DONE = 0;

    /** There was nothing to do or nothing came of it; the sidecar knows why. */
    public static final int NOTHING = 4;

    /** The sidecar was gone or could not hand over. */
    public static final int UNHEARD = 5;

    /** A render run is started beside its plan run and may have to wait for all of it; the Job's deadline is shorter. */
    private static final Duration BRIEF_WITHIN = Duration.ofDays(7);

    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(10);
    private static final Duration BACK_WITHIN = Duration.ofMinutes(2);

    /** How long the sidecar, which itself tries for minutes each time, is asked to write how an apply ended. */
    private static final Duration HEARD_WITHIN = Duration.ofMinutes(10);

    /** A reader that was interrupted ends at once, but for a moment in which it reads a file. */
    private static final Duration READ_ENDS_WITHIN = Duration.ofSeconds(10);

    private final RunPaths paths;
    private final EngineCommands commands;
    private final WrapperLock lock;
    private final PrintStream log;
    private final Map<String, String> container;
    private final CountDownLatch over = new CountDownLatch(1);
    private volatile boolean applying;

    public EngineRun(RunPaths paths, Engine engine, PrintStream log) {
        this(paths, engine, log, System.getenv());
    }

    /** @param container the container's environment, of which only the proxy and the extra certificate authorities reach the engine */
    public EngineRun(RunPaths paths, Engine engine, PrintStream log, Map<String, String> container) {
        this.container = container;
        this.paths = paths;
        this.commands = new EngineCommands(paths, engine);
        this.lock = new WrapperLock(paths);
        this.log = log;
    }

    /**
     * Does the work of a container of this kind of run.
     *
     * @param render true in the render container of an apply pod
     * @return exit code: {@link #DONE}, {@link #NOTHING} or {@link #UNHEARD}
     */
    public int run(RunKind kind, boolean render) throws IOException, InterruptedException {
        // Over a hundred megabytes: read while the sidecar finds out what to do.
        CompletableFuture<EngineBinary> binary = new CompletableFuture<>();
        Thread reader = Thread.ofVirtual().start(() -> {
            try {
                binary.complete(brought());
            } catch (RuntimeException | Error e) {
                binary.completeExceptionally(e);
                throw e;
            }
        });
        try {
            RunConfig runConfig = RunConfig.await(Sidecar.runConfig(paths), BRIEF_WITHIN);
            if (!runConfig.stop().isEmpty()) {
                log.println("The run will not start: " + runConfig.stop());
                return NOTHING;
            }
            LoopbackClient sidecar =
                    new LoopbackClient(runConfig.port(), runConfig.controlToken(), ANSWER_WITHIN, BACK_WITHIN);
            // Init containers run in sequence. The last reader deletes the run config, so the engine never sees it.
            if (!render) {
                Files.writeString(Sidecar.taken(paths), "");
                Files.deleteIfExists(Sidecar.runConfig(paths));
            }
            if (runConfig.engineSha256().equals(RunPaths.DOWNLOADED_ENGINE)) {
                // The reader may be linking the bundled engine.
                end(reader);
                binary.obtrudeValue(EngineBinary.downloaded(paths));
            }
            WrapperResult ended = work(kind, render, new Told(runConfig, binary, sidecar));
            log.println("The step " + ended.phase() + " ended "
                    + (ended.code() < 0 ? "early." : "with exit code " + ended.code() + "."));
            return report(render ? LoopbackServer.RENDERED : LoopbackServer.ENDED, ended, sidecar);
        } finally {
            end(reader);
            over.countDown();
        }
    }

    /** Nothing of a run works on after its end: whoever clears its folder away would meet it there. */
    private static void end(Thread reader) {
        reader.interrupt();
        try {
            reader.join(READ_ENDS_WITHIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The process is told to end: an apply is waited for, everything else is killed. */
    public void interrupted() {
        if (!applying) {
            commands.kill();
        } else {
            try {
                over.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private int report(String path, WrapperResult ended, LoopbackClient sidecar) {
        try {
            long end = System.nanoTime() + (applying ? HEARD_WITHIN.toNanos() : 0);
            int heard = sidecar.say(path, ended.encode()).code();
            while (heard == RunHandler.Reply.WAIT && System.nanoTime() < end) {
                heard = sidecar.say(path, ended.encode()).code();
            }
            boolean handedOver = heard == RunHandler.Reply.DONE;
            return !handedOver ? UNHEARD : ended.well() ? DONE : NOTHING;
        } catch (IOException e) {
            log.println("Cannot report the result: the sidecar does not answer.");
            return UNHEARD;
        }
    }

    /**
     * What the work starts from.
     *
     * @param binary the engine's binary, being read
     */
    private record Told(RunConfig runConfig, CompletableFuture<EngineBinary> binary, LoopbackClient sidecar) {}

    private WrapperResult work(RunKind kind, boolean render, Told told) throws IOException, InterruptedException {
        RunConfig runConfig = told.runConfig();
        if (kind == RunKind.PLAN && StackCheck.isAsked(runConfig.environment())) {
            return check(runConfig);
        }
        boolean apply = kind == RunKind.APPLY && !render;
        if (apply) {
            holdLock();
            RunHandler.Reply leave = leave(told.sidecar());
            if (leave.code() != RunHandler.Reply.DONE) {
                return WrapperResult.trouble("start", "not started: " + leave.text());
            }
        }
        EngineBinary binary = told.binary().join();
        if (binary.end().isPresent()) {
            return binary.end().get();
        }
        if (!binary.digest().equals(runConfig.engineSha256())) {
            return WrapperResult.stalled(
                    "start",
                    "the engine's image contains a binary that does not match the stack's `engine.sha256`; if the"
                            + " image is right, correct `sha256` and sign the stack again");
        }
        if (kind != RunKind.PLAN && !apply) {
            return commands.show(runConfig);
        }
        try (RunEnvironment environment = new RunEnvironment(paths, runConfig.environment())) {
            Map<String, String> variables = new HashMap<>(environment.variables());
            // The admission policies pin these, so they win over the assignment's.
            variables.putAll(OutboundVariables.write(container, paths.scratch()));
            RunConfig prepared = runConfig.withEnvironment(variables);
            applying = apply;
            return apply ? apply(prepared, told.sidecar()) : commands.plan(prepared);
        }
    }

    private void holdLock() {
        try {
            lock.holdIfFirstProcess();
        } catch (IOException e) {
            log.println("Cannot lock a file in the pod (" + e.getMessage()
                    + "). If this container is killed, the stack stays locked until the pod's credentials expire.");
        }
    }

    private WrapperResult apply(RunConfig runConfig, LoopbackClient sidecar) throws IOException, InterruptedException {
        EngineStop stop = new EngineStop();
        Thread watcher = stop.watch(sidecar);
        try {
            return commands.apply(runConfig, stop);
        } finally {
            watcher.interrupt();
        }
    }

    private WrapperResult check(RunConfig runConfig) throws IOException, InterruptedException {
        Map<String, String> variables = new HashMap<>(runConfig.environment());
        variables.putAll(OutboundVariables.write(container, paths.scratch()));
        Files.write(EngineFiles.output(paths, "check"), StackCheck.encode(new ConnectionCheck(paths, variables).run()));
        return WrapperResult.by(EngineCommands.PLAN, 0);
    }

    private EngineBinary brought() {
        try {
            return EngineBinary.await(paths);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return EngineBinary.none(
                    WrapperResult.trouble("start", "interrupted while waiting for the engine's binary"));
        }
    }

    private static RunHandler.Reply leave(LoopbackClient sidecar) throws IOException {
        RunHandler.Reply reply = sidecar.say(LoopbackServer.GO, "");
        while (reply.code() == RunHandler.Reply.WAIT) {
            reply = sidecar.say(LoopbackServer.GO, "");
        }
        return reply;
    }
}
