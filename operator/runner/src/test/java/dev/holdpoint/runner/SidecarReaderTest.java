package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.engine.TofuEngine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an apply reads the repository with is for its gate: the engine of the same pod shares volumes with the companion. */
class SidecarReaderTest {
    private static final GitLogin READER = new GitLogin("https://git.example/infra.git", "reader", "hunter2");

    @TempDir
    Path root;

    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final BlockingQueue<Optional<GitLogin>> gates = new LinkedBlockingQueue<>();

    @Test
    void it_reaches_the_gate_after_each_start_and_no_file_or_log() throws IOException, InterruptedException {
        for (int start = 1; start <= 2; start++) {
            try (Sidecar sidecar = sidecar()) {
                sidecar.start();
                assertThat(gates.poll(10, TimeUnit.SECONDS)).contains(READER);
            }
        }
        List<Path> files;
        try (var all = Files.walk(root)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        assertThat(files)
                .contains(Sidecar.runConfig(new RunPaths(root)))
                .allSatisfy(file -> assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .doesNotContain(READER.secret()));
        assertThat(log.toString(StandardCharsets.UTF_8))
                .contains("The sidecar was restarted")
                .doesNotContain(READER.secret());
    }

    private Sidecar sidecar() {
        return new Sidecar(
                RunKind.APPLY,
                new Sidecar.Parts(
                        new RunPaths(root),
                        new Line(),
                        new TofuEngine(),
                        Duration.ofSeconds(5),
                        new PrintStream(log, true, StandardCharsets.UTF_8)),
                assignment -> {
                    gates.add(assignment.reader());
                    throw new IllegalStateException("nobody asks this gate anything");
                });
    }

    private static final class Line implements RunClient {
        @Override
        public Optional<Assignment> assignment() {
            byte[] file = "# nothing".getBytes(StandardCharsets.UTF_8);
            Tree tree =
                    ((Tree.Reading.Sound) Tree.read(List.of(new TreeEntry("main.tf", TreeEntry.REGULAR, file)))).tree();
            return Optional.of(new Assignment(
                            "OpenTofu",
                            "1",
                            "ab",
                            "",
                            Map.of("main.tf", file),
                            tree.digest().hex(),
                            "",
                            Optional.empty(),
                            Optional.of(file),
                            60)
                    .readBy(READER));
        }

        @Override
        public Receipt deliver(Delivery delivery) {
            return Receipt.STORED;
        }
    }
}
