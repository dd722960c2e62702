package dev.holdpoint.app.main;

import dev.holdpoint.app.runs.RunRehearsal;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.runner.transport.RunApiClient;
import dev.holdpoint.runner.transport.RunApiServer;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * Executes a plan run and a render run in this process, on loopback, with a no-op engine. The image build adds the
 * loaded classes to the class data sharing archive, because reviewers wait for these pods to start.
 */
final class RunCdsTraining {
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
        Path token = Files.writeString(root.resolve(kind.word() + "-token"), "token");
        RunRehearsal rehearsal = new RunRehearsal(root.resolve(kind.word()), nowhere);
        try (RunApiServer server =
                new RunApiServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Instant.now())) {
            RunEndpoint desk = server.desk(
                    RunEndpoint.OPERATOR, InetAddress.getLoopbackAddress().getHostAddress());
            server.serve(any -> Optional.of(new RunApi.RunPod(kind, "n", "p", "u", "j", "c", 1)), new Play(rehearsal));
            return rehearsal.play(kind, new RunApiClient(desk.address(), desk.pin(), token));
        }
    }

    /** A role's side of one run. */
    private record Play(RunClient role) implements RunApi {
        @Override
        public Optional<Assignment> assignment(RunPod pod) {
            return role.assignment();
        }

        @Override
        public Receipt deliver(RunPod pod, Delivery delivery) {
            return role.deliver(delivery);
        }
    }
}
