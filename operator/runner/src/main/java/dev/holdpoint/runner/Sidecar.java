package dev.holdpoint.runner;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The only container of a run pod that has tokens. It fetches the assignment, writes the files, listens on loopback,
 * signals readiness, and delivers the engine container's output. After a restart within the same pod it resumes with
 * the same port and credentials, and does not write the files again.
 */
public final class Sidecar implements AutoCloseable {
    private static final String BRIEF = "brief";

    /** Left when the role refused to say what there is to do. */
    private static final String REFUSED = "refused";

    /**
     * How long it asks for its assignment: well below what the kubelet gives it to become ready, or it would be started
     * again and again and never say that nobody gives it anything.
     */
    private static final Duration ASSIGNED_WITHIN = Duration.ofSeconds(45);

    private final Parts parts;
    private final RunKind kind;
    private final RetryingRunClient runClient;
    private final Function<Assignment, ApplyGate> gates;
    private LoopbackServer server;
    private RunHandler handler;
    private RunLogWriter output;

    /**
     * What every companion needs.
     *
     * @param patience how long it tries to reach whom it needs
     * @param log one line per decision; never contents
     * @param firstProgress time from the start of an apply to its first progress report
     * @param output takes the engine's output
     */
    public record Parts(
            RunPaths paths,
            RunClient line,
            Engine engine,
            Duration patience,
            PrintStream log,
            Duration firstProgress,
            RunLogs.LogSink output) {
        public Parts(RunPaths paths, RunClient line, Engine engine, Duration patience, PrintStream log) {
            this(paths, line, engine, patience, log, ProgressReporter.FIRST_INTERVAL, RunLogs.LogSink.NONE);
        }

        public Parts storing(RunLogs.LogSink sink) {
            return new Parts(paths, line, engine, patience, log, firstProgress, sink);
        }
    }

    /** @param gates makes the gate of an apply run; never called for another kind */
    public Sidecar(RunKind kind, Parts parts, Function<Assignment, ApplyGate> gates) {
        this.kind = kind;
        this.parts = parts;
        this.gates = gates;
        this.runClient = new RetryingRunClient(parts.line(), parts.patience(), parts.log());
    }

    /** The wrapper's copy of the {@link RunConfig}. */
    static Path runConfig(RunPaths paths) {
        return paths.run().resolve(BRIEF);
    }

    /** Left by the wrapper in place of its copy. */
    static Path taken(RunPaths paths) {
        return paths.run().resolve(BRIEF + ".taken");
    }

    /** Whether the pod has its assignment, as any of its containers can tell. */
    public static boolean hasBegun(RunPaths paths) {
        return Files.exists(runConfig(paths)) || Files.exists(taken(paths));
    }

    /** Returns when the other containers, which wait for the {@link RunConfig}, know what to do. */
    public void start() throws IOException {
        Files.createDirectories(parts.paths().sidecar());
        if (Files.exists(own(BRIEF))) {
            takeUp();
        } else {
            begin();
        }
    }

    private void begin() throws IOException {
        Optional<Assignment> assignment;
        try {
            assignment = runClient.within(ASSIGNED_WITHIN).assignment();
        } catch (Unavailable e) {
            stop(e.getMessage());
            return;
        } catch (Stalled e) {
            refused(e.getMessage());
            throw e;
        }
        if (assignment.isEmpty()) {
            stop("there is nothing to do for this pod any more");
            return;
        }
        WorkDir workDir = new WorkDir(parts.paths(), parts.engine());
        Optional<String> trouble = workDir.prepare(kind, assignment.get());
        if (trouble.isPresent()) {
            runClient.deliver(new Delivery.Failed(trouble.get()));
            stop(trouble.get());
            return;
        }
        listen(assignment.get(), RunConfig.of(assignment.get(), workDir.options(assignment.get()), secret(), secret()));
    }

    /**
     * An API server that was just started refuses everything for a moment, so the first time this process only ends, and the
     * kubelet starts it again ten seconds later. The second time the other containers are told. It ends then as well: in a
     * pod that is being deleted nobody starts it again, and nobody would tell it to end.
     */
    private void refused(String why) throws IOException {
        if (Files.exists(own(REFUSED))) {
            stop(why);
        } else {
            Files.createFile(own(REFUSED));
        }
    }

    private void takeUp() throws IOException {
        RunConfig runConfig = RunConfig.read(own(BRIEF));
        parts.log().println("The sidecar was restarted, and resumes the " + kind.word() + " run.");
        if (runConfig.stop().isEmpty()) {
            boolean opened = kind == RunKind.APPLY && new ApplyMarks(parts.paths()).has(ApplyMarks.Mark.ASKED);
            listen(opened ? whatIsLeft(runConfig) : fetched(), runConfig);
        }
        // It may have ended between its own copy and the wrapper's.
        if (!Files.exists(taken(parts.paths()))) {
            Files.createDirectories(parts.paths().run());
            runConfig.write(runConfig(parts.paths()));
        }
    }

    private Assignment fetched() {
        return runClient
                .assignment()
                .orElseThrow(() -> new Unavailable("this pod's assignment is no longer available"));
    }

    /**
     * All that is needed once the gate was asked. The role that started the run is not: it may have been started again
     * itself, and its new process knows nothing of this pod.
     */
    private static Assignment whatIsLeft(RunConfig runConfig) {
        return new Assignment(
                "",
                "",
                runConfig.engineSha256(),
                runConfig.stackPath(),
                Map.of(),
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                runConfig.limitSeconds());
    }

    private void listen(Assignment assignment, RunConfig runConfig) throws IOException {
        output = new RunLogWriter(parts);
        handler = switch (kind) {
            case PLAN -> new PlanHandler(parts.paths(), parts.engine(), assignment, runClient, output::finish);
            case RENDER -> new RenderHandler(parts.paths(), parts.engine(), assignment.limitSeconds(), runClient);
            case APPLY ->
                new ApplyHandler(
                        parts,
                        assignment,
                        new GateAhead(assignment.state(), () -> gates.apply(assignment)),
                        runClient,
                        output::finish);
        };
        Path folder = parts.paths().sidecar();
        StateEndpoint endpoint;
        if (handler instanceof ApplyHandler apply) {
            endpoint = new StateEndpoint(handler.store(), runConfig.statePassword(), folder, apply::firstRead);
            apply.serveBy(endpoint);
        } else {
            endpoint = new StateEndpoint(handler.store(), runConfig.statePassword(), folder, () -> {});
        }
        server = new LoopbackServer(runConfig.port(), endpoint, runConfig.controlToken(), handler);
        if (runConfig.port() == 0) {
            publish(runConfig.withPort(server.port()));
        }
        if (kind != RunKind.RENDER) {
            output.start();
        }
        parts.log().println("The sidecar is ready for the " + kind.word() + " run.");
    }

    private void stop(String why) throws IOException {
        parts.log().println("The run will not start: " + why);
        Files.createDirectories(parts.paths().run());
        publish(RunConfig.stop(why));
    }

    /** Our own copy first: whoever finds the other one may already call. */
    private void publish(RunConfig runConfig) throws IOException {
        runConfig.write(own(BRIEF));
        runConfig.write(runConfig(parts.paths()));
    }

    private Path own(String name) {
        return parts.paths().sidecar().resolve(name);
    }

    private static String secret() {
        byte[] random = new byte[24];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** The pod ends: hands over what can still be handed over. */
    @Override
    public void close() {
        if (handler != null) {
            handler.lastChance();
            output.finish();
        }
        if (server != null) {
            server.close();
        }
    }
}
