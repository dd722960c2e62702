package dev.holdpoint.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.engine.TofuEngine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunLogWriterTest {
    @TempDir
    Path root;

    private RunPaths paths;
    private final Map<Integer, String> stored = new TreeMap<>();
    private final ByteArrayOutputStream podLog = new ByteArrayOutputStream();
    private boolean away;

    @BeforeEach
    void volumes() throws IOException {
        paths = new RunPaths(root);
        Files.createDirectories(paths.run());
        Files.createDirectories(paths.sidecar());
    }

    @Test
    void events_errors_and_hooks_become_text_in_the_order_of_the_run() throws IOException {
        append("apply.out", """
                {"@message":"a.b: Creating...","type":"apply_start"}
                {"@message":"Error: broken","diagnostic":{"address":"a.b","detail":"one\\ntwo","range":{"filename":"main.tf","start":{"line":3}},"snippet":{"code":"x = y"}}}
                """);
        append("apply.out.err", "\u001b[31mpanic\u001b[0m without a line break");
        append("hook-before-apply-1.out", "first\n");
        append("hook-before-apply-2.out.err", "{\"no\": \"event\"}\n");
        append("show.out", "the rendered plan\n");

        writer().finish();

        assertThat(text()).isEqualTo("""
                --- hook before apply ---
                first
                --- hook before apply ---
                {"no": "event"}
                --- apply ---
                a.b: Creating...
                Error: broken
                  with a.b
                  on main.tf line 3
                  | x = y
                  one
                  two
                panic without a line break
                """);
    }

    @Test
    void a_half_written_line_waits_for_its_end() throws IOException {
        EngineOutput output = new EngineOutput(paths, new TofuEngine());
        StringBuilder text = new StringBuilder();

        append("plan.out", "{\"@message\":\"one\"}\n{\"@mess");
        output.read(false, text::append);
        append("plan.out", "age\":\"two\"}\n");
        output.read(false, text::append);

        assertThat(text).hasToString("--- plan ---onetwo");
    }

    @Test
    void a_long_log_keeps_its_start_and_its_end() throws IOException {
        append(
                "apply.out",
                "start\n" + ("x".repeat(99) + "\n").repeat(20_000) + "y".repeat(100_000) + "\nError: the end\n");

        writer().finish();

        assertThat(text())
                .startsWith("--- apply ---\nstart\n")
                .contains("lines are left out")
                .endsWith("Error: the end\n");
        assertThat(text().length()).isBetween(RunLogs.HEAD_BYTES, RunLogs.HEAD_BYTES + RunLogs.TAIL_BYTES + 200);
        assertThat(stored.values()).allMatch(part -> part.length() <= RunLogs.MAX_PART_BYTES);
    }

    @Test
    void a_slow_log_has_a_bounded_number_of_parts() {
        LogParts parts = new LogParts(0, 0);
        for (int i = 0; i < 1000; i++) {
            parts.add("line " + i);
            parts.sendTo(this::store);
        }
        parts.end();
        parts.sendTo(this::store);

        assertThat(stored).hasSizeLessThanOrEqualTo(RunLogs.MAX_PARTS);
        assertThat(text()).endsWith("line 999\n");
    }

    @Test
    void an_outage_and_a_restart_lose_and_repeat_nothing() throws IOException {
        append("apply.out", "one\n");
        RunLogWriter first = writer();
        away = true;
        first.finish();
        away = false;
        first.finish();
        append("apply.out", "two\n");

        writer().finish();

        assertThat(text()).isEqualTo("--- apply ---\none\ntwo\n");
        assertThat(podLog.toString(UTF_8))
                .isEqualToIgnoringNewLines("Cannot store the engine's output; the run goes on: away");
    }

    @Test
    void a_link_is_not_followed() throws IOException {
        Files.createSymbolicLink(
                paths.run().resolve("plan.out"), Files.writeString(root.resolve("token"), "private\n"));

        writer().finish();

        assertThat(stored).isEmpty();
    }

    private RunLogWriter writer() throws IOException {
        return new RunLogWriter(
                new Sidecar.Parts(paths, null, new TofuEngine(), Duration.ZERO, new PrintStream(podLog, true, UTF_8))
                        .storing(this::store));
    }

    private boolean store(int part, byte[] text) {
        if (away) {
            throw new Unavailable("away");
        }
        stored.putIfAbsent(part, new String(text, UTF_8));
        return true;
    }

    private String text() {
        return String.join("", stored.values());
    }

    private void append(String file, String text) throws IOException {
        Files.writeString(paths.run().resolve(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
