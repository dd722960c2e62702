package dev.holdpoint.app.main;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.RunApi;
import dev.holdpoint.ports.RunEndpoint;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.ports.RunPaths;
import dev.holdpoint.review.engine.TofuEngine;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.runner.Sidecar;
import dev.holdpoint.runner.transport.RunApiClient;
import dev.holdpoint.runner.transport.RunApiServer;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Executes a plan run and a render run in this process, on loopback, with a no-op engine. The image build adds the
 * loaded classes to the class data sharing archive, because reviewers wait for these pods to start.
 */
final class RunCdsTraining {
    private static final Path ENGINE = Path.of("/bin/true");
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int LIMIT_SECONDS = 20;

    private final Path root;
    private final PrintStream nowhere;

    RunCdsTraining(Path root, PrintStream nowhere) {
        this.root = root;
        this.nowhere = nowhere;
    }

    /** Whether both runs handed something over. */
    boolean sound() throws IOException, InterruptedException {
        return play(RunKind.PLAN) && play(RunKind.RENDER);
    }

    private boolean play(RunKind kind) throws IOException, InterruptedException {
        RunPaths paths = new RunPaths(root.resolve(kind.word()));
        Files.createDirectories(paths.brought());
        Files.copy(ENGINE, paths.brought().resolve("tofu"));
        Files.createFile(paths.brought().resolve(RunPaths.BROUGHT));
        Path token = Files.writeString(root.resolve(kind.word() + "-token"), "token");
        Play play = new Play(assignment(), new AtomicReference<>());
        try (RunApiServer server = new RunApiServer(0, Instant.now())) {
            RunEndpoint desk = server.desk(
                    RunEndpoint.OPERATOR, InetAddress.getLoopbackAddress().getHostAddress());
            server.serve(any -> Optional.of(new RunApi.RunPod(kind, "n", "p", "u", "j", "c", 1)), play);
            RunApiClient line = new RunApiClient(desk.address(), desk.pin(), token);
            try (Sidecar sidecar = new Sidecar(
                    kind,
                    new Sidecar.Parts(paths, line, new TofuEngine(), PATIENCE, nowhere),
                    RunCdsTraining::noGate)) {
                sidecar.start();
                new EngineRun(paths, new TofuEngine(), nowhere).run(kind, false);
            }
        }
        return play.came().get() != null;
    }

    private static ApplyGate noGate(RunApi.Assignment assignment) {
        throw new IllegalStateException("only an apply run has a gate");
    }

    private static RunApi.Assignment assignment() throws IOException {
        byte[] file = "# nothing\n".getBytes(StandardCharsets.UTF_8);
        Tree.Reading reading = Tree.read(List.of(new TreeEntry("main.tf", TreeEntry.REGULAR, file)));
        if (!(reading instanceof Tree.Reading.Sound(var tree))) {
            throw new IllegalStateException("a tree of one small file is sound");
        }
        return new RunApi.Assignment(
                "OpenTofu",
                "1",
                Sha256.of(Files.readAllBytes(ENGINE)).hex(),
                "",
                Map.of("main.tf", file),
                tree.digest().hex(),
                "",
                Optional.of("{}".getBytes(StandardCharsets.UTF_8)),
                Optional.of("a plan".getBytes(StandardCharsets.UTF_8)),
                LIMIT_SECONDS);
    }

    /** A desk for one run. */
    private record Play(Assignment assignment, AtomicReference<Delivery> came) implements RunApi {
        @Override
        public Optional<Assignment> assignment(RunPod pod) {
            return Optional.of(assignment);
        }

        @Override
        public Receipt deliver(RunPod pod, Delivery delivery) {
            came.set(delivery);
            return Receipt.STORED;
        }
    }
}
