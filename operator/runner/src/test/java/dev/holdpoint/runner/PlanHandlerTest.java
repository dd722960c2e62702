package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.engine.TofuEngine;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whose fault an engine's error is: the configuration's for certain, or perhaps that of somebody who was away. */
class PlanHandlerTest {
    private static final String PROVIDER = ", \"address\": \"data.aws_subnet.a\"";
    private static final List<Diagnostic> SAID = List.of(new Diagnostic("error", "reading: 503", "main.tf", 3));

    @TempDir
    Path root;

    private final List<Delivery> delivered = new ArrayList<>();

    /** The engine ended in this phase, with one error. */
    private Delivery after(String phase, String more) throws IOException {
        RunPaths paths = new RunPaths(root);
        Path output = EngineFiles.output(paths, phase);
        Files.createDirectories(output.getParent());
        Files.writeString(output, """
                {"type": "diagnostic", "diagnostic": {"severity": "error", "summary": "reading: 503",\
                 "range": {"filename": "main.tf", "start": {"line": 3}}%s}}
                """.formatted(more));
        Assignment assignment =
                new Assignment("OpenTofu", "1", "ab", "", Map.of(), "", "", Optional.empty(), Optional.empty(), 60);
        RunClient line = new RunClient() {
            @Override
            public Optional<Assignment> assignment() {
                return Optional.of(assignment);
            }

            @Override
            public Receipt deliver(Delivery delivery) {
                delivered.add(delivery);
                return Receipt.STORED;
            }
        };
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        new PlanHandler(
                        paths,
                        new TofuEngine(),
                        assignment,
                        new RetryingRunClient(line, Duration.ofSeconds(1), nowhere),
                        () -> {})
                .ended(WrapperResult.by(phase, 1));
        return delivered.getLast();
    }

    @Test
    void what_a_provider_says_while_it_plans_may_pass() throws IOException {
        assertThat(after("plan", PROVIDER)).isEqualTo(new Delivery.Unplanned(SAID));
    }

    @Test
    void what_the_engine_says_of_the_configuration_does_not() throws IOException {
        assertThat(after("plan", "")).isEqualTo(new Delivery.Rejected(SAID));
    }

    @Test
    void nor_does_anything_that_is_said_before_anybody_outside_was_asked() throws IOException {
        assertThat(after("init", PROVIDER)).isEqualTo(new Delivery.Rejected(SAID));
    }
}
