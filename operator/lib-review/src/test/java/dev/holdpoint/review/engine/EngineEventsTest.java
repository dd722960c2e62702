package dev.holdpoint.review.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Event lines as OpenTofu 1.11.14 writes them. */
class EngineEventsTest {
    @Test
    void what_began_and_never_ended_is_named() throws IOException {
        EngineReport report = read(
                planned("a", "create"),
                planned("b", "create"),
                event("apply_start", "a", "create"),
                event("apply_start", "b", "create"),
                event("apply_complete", "a", "create"));

        assertThat(report.started()).containsExactly("a", "b");
        assertThat(report.unended()).containsExactly("b");
        assertThat(report.undone()).containsExactly("b");
    }

    @Test
    void a_replacement_is_done_when_both_halves_are() throws IOException {
        EngineReport half = read(
                planned("a", "replace"), event("apply_start", "a", "delete"), event("apply_complete", "a", "delete"));
        EngineReport whole = read(
                planned("a", "replace"),
                event("apply_start", "a", "delete"),
                event("apply_complete", "a", "delete"),
                event("apply_start", "a", "create"),
                event("apply_complete", "a", "create"));

        assertThat(half.undone()).containsExactly("a");
        assertThat(half.created()).isEmpty();
        assertThat(whole.created()).containsExactly("a");
        assertThat(whole.replaced()).containsExactly("a");
        assertThat(whole.undone()).isEmpty();
        assertThat(whole.unended()).isEmpty();
    }

    @Test
    void a_failed_change_has_ended_and_is_undone() throws IOException {
        EngineReport report = read(
                planned("a", "update"), event("apply_start", "a", "update"), event("apply_errored", "a", "update"));

        assertThat(report.failed()).containsExactly("a");
        assertThat(report.unended()).isEmpty();
        assertThat(report.undone()).containsExactly("a");
    }

    @Test
    void reading_a_data_source_at_apply_changes_nothing() throws IOException {
        EngineReport report = read(
                planned("data.x.y", "read"),
                event("apply_start", "data.x.y", "read"),
                event("apply_complete", "data.x.y", "read"));

        assertThat(report.started()).isEmpty();
        assertThat(report.undone()).isEmpty();
    }

    @Test
    void of_a_diagnostic_no_value_is_taken() throws IOException {
        EngineReport report = read("{\"@level\":\"error\",\"@message\":\"Error: hunter2\",\"type\":\"diagnostic\","
                + "\"diagnostic\":{\"severity\":\"error\",\"summary\":\"Invalid function argument\","
                + "\"detail\":\"hunter2\",\"range\":{\"filename\":\"main.tf\",\"start\":{\"line\":7}},"
                + "\"snippet\":{\"values\":[{\"statement\":\"is hunter2\"}]},\"difference\":{\"x\":\"hunter2\"}}}");

        assertThat(report.diagnostics())
                .containsExactly(new Diagnostic("error", "Invalid function argument", "main.tf", 7, "(value)"));
        assertThat(report.toString()).doesNotContain("hunter2");
    }

    /** A provider's words have a place too, that of its block: also when its cloud was away for a moment. */
    @Test
    void only_what_the_engine_itself_says_of_a_place_in_the_tree_is_the_configurations_for_certain()
            throws IOException {
        String place = ",\"range\":{\"filename\":\"main.tf\",\"start\":{\"line\":7}}";

        assertThat(read(error(place)).misconfigured()).isTrue();
        assertThat(read(error(place + ",\"address\":\"data.aws_subnet.a\"")).misconfigured())
                .isFalse();
        assertThat(read(error("")).misconfigured()).isFalse();
        assertThat(read(error(place).replace("error", "warning")).misconfigured())
                .isFalse();
        assertThat(read(error(""), error(place)).misconfigured()).isTrue();
    }

    private static String error(String more) {
        return "{\"type\":\"diagnostic\",\"diagnostic\":{\"severity\":\"error\",\"summary\":\"x\"" + more + "}}";
    }

    @Test
    void a_summary_is_one_short_printable_line_without_what_looks_like_a_key() throws IOException {
        String hostile = "bad\\u202e \\u001b[31m\\nkey AKIAIOSFODNN7EXAMPLE " + "x".repeat(500);
        EngineReport report = read(
                "{\"type\":\"diagnostic\",\"diagnostic\":{\"severity\":\"error\",\"summary\":\"" + hostile + "\"}}");

        String summary = report.diagnostics().get(0).summary();
        assertThat(summary).startsWith("bad [31m key (redacted) xxx").hasSizeLessThanOrEqualTo(203);
    }

    @Test
    void a_detail_keeps_names_and_loses_the_values_of_an_expression() throws IOException {
        String values = ",\"snippet\":{\"values\":[{\"statement\":\"is object with 2 attributes\"}]}";

        assertThat(detail("No argument named \\\"nmae\\\".\\n\\nDid you mean \\\"name\\\"?", values))
                .isEqualTo("No argument named \"nmae\". Did you mean \"name\"?");
        assertThat(detail("Two items produced the key \\\"hunter2\\\".", values))
                .isEqualTo("Two items produced the key (value).");
    }

    @Test
    void a_detail_loses_what_a_program_printed() throws IOException {
        assertThat(detail("Error running command 'x': exit status 1. Output: hunter2\\nhunter2", ""))
                .isEqualTo("Error running command 'x': exit status 1. (the program's output is not shown)");
    }

    @Test
    void no_part_of_a_secret_is_left_over() throws IOException {
        String values = ",\"snippet\":{\"values\":[{\"statement\":\"is \\\"horses\\\"\"}]}";
        assertThat(detail("login with two-horses! failed", values)).isEqualTo("login with (value) failed");
        assertThat(detail("login with a!b0123456789abcdef#c failed", "")).isEqualTo("login with (redacted) failed");

        String secret = "horse 0123456789abcdef staple";
        byte[] event = error(",\"detail\":\"login with " + secret + " failed\"").getBytes(StandardCharsets.UTF_8);
        EngineReport report =
                EngineEvents.read(new ByteArrayInputStream(event), new Engine.Context("", Set.of(secret), Map.of()));
        assertThat(report.diagnostics().getFirst().detail()).isEqualTo("login with (sensitive) failed");
    }

    private static String detail(String json, String more) throws IOException {
        return read(error(",\"detail\":\"" + json + "\"" + more))
                .diagnostics()
                .getFirst()
                .detail();
    }

    @Test
    void a_file_that_no_tree_could_hold_is_not_named() throws IOException {
        EngineReport report = read("{\"type\":\"diagnostic\",\"diagnostic\":{\"severity\":\"error\",\"summary\":\"x\","
                + "\"range\":{\"filename\":\"/etc/passwd\",\"start\":{\"line\":1}}}}");

        assertThat(report.diagnostics().get(0).file()).isEmpty();
    }

    @Test
    void lines_that_are_no_events_are_passed_over_and_so_is_the_cut_off_last_one() throws IOException {
        EngineReport report = read(
                "panic: runtime error", "{\"not json", "", event("apply_start", "a", "create"), "{\"type\":\"apply_co");

        assertThat(report.started()).containsExactly("a");
    }

    @Property(tries = 500)
    void nothing_is_thrown_whatever_the_engine_says(@ForAll List<String> lines) throws IOException {
        assertThat(read(lines.stream().map(l -> "{" + l).toArray(String[]::new)).whole())
                .isTrue();
    }

    private static EngineReport read(String... lines) throws IOException {
        return EngineEvents.read(
                new ByteArrayInputStream(String.join("\n", lines).getBytes(StandardCharsets.UTF_8)),
                Engine.Context.NONE);
    }

    private static String planned(String address, String action) {
        return "{\"type\":\"planned_change\",\"change\":{\"resource\":{\"addr\":\"" + address + "\"},\"action\":\""
                + action + "\"}}";
    }

    private static String event(String type, String address, String action) {
        return "{\"type\":\"" + type + "\",\"hook\":{\"resource\":{\"addr\":\"" + address + "\"},\"action\":\"" + action
                + "\"}}";
    }
}
