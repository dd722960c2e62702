package dev.holdpoint.e2e.runner;

import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.runner.transport.RunApiClient;
import dev.holdpoint.runner.transport.RunApiServer;
import dev.holdpoint.testing.MemoryGate;
import dev.holdpoint.testing.MemoryRunApi;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** The lines that play in tests keep what the real one keeps. */
class RunLinesTest {
    private static final RunApi.RunPod POD = new RunApi.RunPod(RunKind.PLAN, "ns", "pod", "uid", "job", "change", 1);

    @TempDir
    Path folder;

    @Nested
    class Played implements RunLineContract {
        @Override
        public RunClient line(Optional<RunApi.Assignment> assignment) throws IOException {
            return new PlayedPod(folder, RunKind.PLAN, assignment.orElse(null), new MemoryGate());
        }
    }

    @Nested
    class InMemory implements RunLineContract {
        @Override
        public RunClient line(Optional<RunApi.Assignment> assignment) {
            return new MemoryRunApi(pod -> assignment).line(POD);
        }
    }

    @Nested
    class OverTls implements RunLineContract {
        private RunApiServer server;

        @AfterEach
        void close() {
            server.close();
        }

        @Override
        public RunClient line(Optional<RunApi.Assignment> assignment) throws IOException {
            server = new RunApiServer(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Instant.parse("2030-01-01T00:00:00Z"));
            RunEndpoint desk = server.desk(RunEndpoint.OPERATOR, "127.0.0.1");
            server.serve(token -> Optional.of(POD), new MemoryRunApi(pod -> assignment));
            return new RunApiClient(desk.address(), desk.pin(), Files.writeString(folder.resolve("token"), "token"));
        }
    }
}
