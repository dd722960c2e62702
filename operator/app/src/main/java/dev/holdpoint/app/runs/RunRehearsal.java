package dev.holdpoint.app.runs;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.engine.TofuEngine;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.runner.Sidecar;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Executes a run in this process, in a temporary folder, with a no-op engine and made-up input. A JVM spends most of its
 * first run on loading and linking code, so a pod of the warm pool does that meanwhile.
 */
public final class RunRehearsal implements RunClient {

    private static final Path ENGINE = Path.of("/bin/true");
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final byte[] PLAN = "a plan".getBytes(StandardCharsets.UTF_8);

    /** A warm pod that is taken this soon has no processor time to spare. */
    private static final Duration IDLE = Duration.ofSeconds(3);

    private final RunPaths paths;
    private final PrintStream log;
    private volatile boolean delivered;

    public RunRehearsal(Path folder, PrintStream log) {
        this.paths = new RunPaths(folder);
        this.log = log;
    }

    /** Any other pod that waits does so on a busy node, or for a plan that needs the processors. */
    static boolean isWarmPod(RunKind kind, Map<String, String> environment) {
        return environment.getOrDefault("HOSTNAME", "").startsWith(kind.word() + RunLabels.WARM);
    }

    /** Returns at once. A failed rehearsal is logged, and costs the real run only time. */
    static void whenIdle(RunKind kind, RunPaths pod) {
        Thread.ofPlatform().daemon().name("rehearsal").start(() -> {
            try {
                Thread.sleep(IDLE);
                if (!Sidecar.hasBegun(pod)) {
                    RunRehearsal rehearsal = new RunRehearsal(
                            Files.createTempDirectory("rehearsal"),
                            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
                    System.err.println("rehearsal=" + (rehearsal.play(kind, rehearsal) ? "done" : "failed"));
                }
            } catch (IOException e) {
                System.err.println("rehearsal=failed why=\"" + e + "\"");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /**
     * Returns whether the run delivered its plan or rendering.
     *
     * @param role this rehearsal, or a client of a server in front of it
     */
    public boolean play(RunKind kind, RunClient role) throws IOException, InterruptedException {
        Files.createDirectories(paths.brought());
        Files.copy(ENGINE, paths.brought().resolve("tofu"));
        Files.createFile(paths.brought().resolve(RunPaths.BROUGHT));
        Sidecar.Parts parts = new Sidecar.Parts(paths, role, new TofuEngine(), PATIENCE, log);
        try (Sidecar sidecar = new Sidecar(kind, parts, RunRehearsal::noGate)) {
            sidecar.start();
            Files.write(paths.plan(), PLAN);
            new EngineRun(paths, new TofuEngine(), log, Map.of()).run(kind, false);
        }
        return delivered;
    }

    private static ApplyGate noGate(Assignment assignment) {
        throw new IllegalStateException("only an apply run has a gate");
    }

    @Override
    public Optional<Assignment> assignment() {
        byte[] file = "# nothing\n".getBytes(StandardCharsets.UTF_8);
        if (!(Tree.read(List.of(new TreeEntry("main.tf", TreeEntry.REGULAR, file)))
                instanceof Tree.Reading.Sound(var tree))) {
            throw new IllegalStateException("a tree of one small file is sound");
        }
        return Optional.of(new Assignment(
                "OpenTofu",
                "1",
                engineDigest(),
                "",
                Map.of("main.tf", file),
                tree.digest().hex(),
                "",
                Optional.of("{}".getBytes(StandardCharsets.UTF_8)),
                Optional.of(PLAN),
                (int) PATIENCE.toSeconds()));
    }

    private static String engineDigest() {
        try {
            return Sha256.of(Files.readAllBytes(ENGINE)).hex();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + ENGINE, e);
        }
    }

    @Override
    public Receipt deliver(Delivery delivery) {
        delivered = delivery instanceof Delivery.Plan || delivery instanceof Delivery.Rendered;
        return Receipt.STORED;
    }
}
