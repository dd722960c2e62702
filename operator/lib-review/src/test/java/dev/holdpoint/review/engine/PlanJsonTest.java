package dev.holdpoint.review.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Program;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.plan.Value;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlanJsonTest {
    private static final String HEAD =
            "{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"format_version\": \"1.2\"| it ends in the middle",
                "[1, 2]| the top level is not an object",
                "{\"errored\": false, \"errored\": true}| a field stands there twice",
                "{\"format_version\": NaN}| it is not JSON",
                "{\"format_version\": 1}| a string is expected here",
                "{\"errored\": \"no\"}| true or false is expected here",
                "{} {}| something follows the end of the document",
                "{\"resource_changes\": [{\"type\": \"x\"}]}| a change has no address",
                "{\"resource_changes\": {}}| a list is expected here",
                "{\"planned_values\": 7}| an object is expected here",
                "{\"checks\": \"x\"}| a list is expected here",
                "{\"checks\": [{\"status\": \"zap\"}]}| the status of a check is none of",
                "{\"resource_changes\": [{\"change\": {\"before\": 7}}]}| an object is expected here",
                "{\"resource_changes\": [{\"change\": {\"importing\": \"a\"}}]}| an object is expected here",
                "{\"resource_changes\": [{\"change\": {\"after_sensitive\": 1}}]}| an object, true or false is expected here",
                "{\"resource_changes\": [{\"address\": \"a.n\", \"mode\": \"managed\", \"type\": \"b\", \"change\": {\"actions\": [\"delete\"]}}]}"
                        + "| a change has another type than its address says",
                "{}| format_version or terraform_version is missing",
            })
    void bad_input_is_a_value_with_a_reason(String json, String reason) {
        PlanReading.Unreadable bad = unreadable(json.getBytes(StandardCharsets.UTF_8));
        assertThat(bad.reason()).startsWith(reason);
        assertThat(bad.place()).isNotEmpty();
    }

    /** Terraform puts what is deferred one level deeper than what is not. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"action_invocations\": [{\"address\": \"action.a.b\", \"type\": \"a\"}]",
                "\"deferred_action_invocations\": [{\"address\": \"action.a.b\", \"type\": \"a\"}]",
                "\"deferred_action_invocations\": [{\"reason\": \"deferred_prereq\", \"action_invocation\":"
                        + " {\"address\": \"action.a.b\", \"type\": \"a\", \"name\": \"b\"}}]",
            })
    void an_action_is_read_in_each_form_that_engines_write(String invocation) {
        PlanReading reading = PlanJson.read((HEAD + ", " + invocation + "}").getBytes(StandardCharsets.UTF_8));
        assertThat(reading)
                .isInstanceOfSatisfying(
                        PlanReading.Sound.class,
                        sound -> assertThat(sound.plan().actions())
                                .singleElement()
                                .satisfies(action -> {
                                    assertThat(action.address()).isEqualTo("action.a.b");
                                    assertThat(action.type()).isEqualTo("a");
                                    assertThat(action.effect()).isEqualTo(Effect.RUN);
                                }));
    }

    @Test
    void depth_and_broken_utf8_are_values_too() {
        String deep = HEAD + ", \"unknown\": " + "[".repeat(200) + "]".repeat(200) + "}";
        assertThat(unreadable(deep.getBytes(StandardCharsets.UTF_8)).reason()).startsWith("it is nested deeper");
        byte[] broken = (HEAD + ", \"x\": \"?\"}").getBytes(StandardCharsets.UTF_8);
        broken[broken.length - 3] = (byte) 0xff;
        assertThat(unreadable(broken).reason()).isEqualTo("it is not valid UTF-8");
        assertThat(unreadable(broken).place()).startsWith("line 1, column ").endsWith("/x");
    }

    @Test
    void what_other_readers_would_take_for_other_text_is_refused() {
        byte[] text = (HEAD + ", \"x\": \"???\"}").getBytes(StandardCharsets.UTF_8);
        for (int[] form : new int[][] {{'?', 0xc0, 0xa2}, {0xed, 0xa0, 0x80}}) { // a long form of ", and half a pair
            for (int i = 0; i < form.length; i++) {
                text[text.length - 5 + i] = (byte) form[i];
            }
            assertThat(unreadable(text).reason()).isEqualTo("it is not valid UTF-8");
        }
        assertThat(unreadable((HEAD + "}").getBytes(StandardCharsets.UTF_16LE)).reason())
                .isEqualTo("it is not JSON");
    }

    @Test
    void what_no_rule_needs_takes_no_memory() {
        byte[] item = (",\"" + "x".repeat(1 << 16) + "\"").getBytes(StandardCharsets.UTF_8);
        InputStream plan =
                new ByteArrayInputStream((HEAD + ", \"planned_values\": {\"a\": [0").getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < 1000; i++) {
            plan = new SequenceInputStream(plan, new ByteArrayInputStream(item));
        }
        plan = new SequenceInputStream(plan, new ByteArrayInputStream("]}}".getBytes(StandardCharsets.UTF_8)));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(PlanJson.read(plan)).isInstanceOf(PlanReading.Sound.class);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                .as("bytes asked for, of a plan of 65 MB")
                .isLessThan(4 << 20);
    }

    @Test
    void a_text_that_is_too_large_is_bad_input_where_it_is_needed() {
        String json = change("[\"update\"]", "{\"a\": \"" + "x".repeat((64 << 20) + 1) + "\"}", "{}", "");
        assertThat(unreadable(json.getBytes(StandardCharsets.UTF_8)).reason()).endsWith("or has a too large value");
    }

    /** Documents come in pieces, and values are read again from what is kept of them. */
    @Test
    void a_value_is_whole_wherever_the_document_is_cut() {
        String words = "ä".repeat(5000);
        for (int blanks = 0; blanks < 9000; blanks += 7) {
            PlannedAction action = only(change(
                    "[\"update\"]",
                    "{\"a\": \"" + words + "\"}",
                    "{\"a\": [1, {\"b\": \"c\"}]}",
                    " ".repeat(blanks) + "\"after_sensitive\": {\"a\": [false, {\"b\": true}]},"));
            assertThat(action.before().at("a")).containsExactly(new Value.Text(words));
            assertThat(action.after().at("a.b")).contains(new Value.Secret(new Value.Text("c")));
        }
    }

    @Test
    void what_is_sensitive_in_things_that_stay_as_they_are_is_known() {
        String json = change(
                "[\"no-op\"]",
                "{\"p\": \"s3cret-one\"}",
                "{\"p\": \"s3cret-two\"}",
                "\"before_sensitive\": {\"p\": true}," + " \"after_sensitive\": {\"p\": true},");
        String prior = json.substring(0, json.length() - 1)
                + ", \"prior_state\": {\"values\": {\"root_module\": {\"resources\": ["
                + "{\"address\": \"t.n\", \"mode\": \"managed\", \"values\": {\"q\": \"s3cret-three\", \"r\": \"open\"},"
                + " \"sensitive_values\": {\"q\": true}}]}}}}";
        PlanReading.Sound sound = (PlanReading.Sound) PlanJson.read(prior.getBytes(StandardCharsets.UTF_8));
        assertThat(sound.plan().words().secrets())
                .containsExactlyInAnyOrder("s3cret-one", "s3cret-two", "s3cret-three");
        assertThat(sound.plan().actions().getFirst().before()).isEqualTo(Value.nothing());
    }

    @Test
    void the_reason_holds_nothing_of_the_input() {
        PlanReading.Unreadable bad = unreadable((HEAD + ", \"x\": hunter2-secret}").getBytes(StandardCharsets.UTF_8));
        assertThat(bad.place() + bad.reason()).doesNotContain("hunter2");
    }

    @Test
    void marks_stand_in_the_values_themselves() {
        PlannedAction action = only(change(
                "[\"update\"]",
                "{\"p\": \"old-secret\", \"u\": 1}",
                "{\"p\": \"new-secret\"}",
                "\"after_unknown\": {\"u\": true}, \"before_sensitive\": {\"p\": true},"
                        + " \"after_sensitive\": {\"p\": true},"));
        assertThat(action.after().at("u")).containsExactly(Value.unknown());
        assertThat(action.after().at("p").getFirst()).isInstanceOf(Value.Secret.class);
    }

    @Test
    void every_list_of_verbs_has_one_effect_and_a_strange_one_is_unknown() {
        assertThat(only(change("[\"delete\",\"create\"]", "{}", "{}", ""))
                        .effect()
                        .word())
                .isEqualTo("replace");
        assertThat(only(change("[\"forget\"]", "{}", "null", "")).effect().word())
                .isEqualTo("forget");
        assertThat(only(change("[\"evaporate\"]", "{}", "null", "")).effect().word())
                .isEqualTo("unknown");
        assertThat(only(change("[\"read\"]", "{}", "null", "")).effect().word()).isEqualTo("unknown");
    }

    @Test
    void a_state_gives_lineage_serial_addresses_and_secrets() {
        String json = """
                {"version": 4, "serial": 7, "lineage": "l", "outputs": {}, "resources": [
                 {"module": "module.m", "mode": "managed", "type": "t", "name": "n", "instances": [
                  {"index_key": "a", "attributes": {"p": "s3cret-value"},
                   "sensitive_attributes": [[{"type": "get_attr", "value": "p"}]]}]}]}
                """;
        StateReading.Sound sound = (StateReading.Sound) StateJson.read(json.getBytes(StandardCharsets.UTF_8));
        assertThat(sound.state().managed()).containsExactly("module.m.t.n[\"a\"]");
        assertThat(sound.state().secrets()).containsExactly("s3cret-value");
        assertThat(sound.state().serial()).isEqualTo(7);
        assertThat(StateJson.read("{}".getBytes(StandardCharsets.UTF_8))).isInstanceOf(StateReading.Unreadable.class);
    }

    private static String change(String actions, String before, String after, String more) {
        return HEAD
                + ", \"resource_changes\": [{\"address\": \"t.n\", \"mode\": \"managed\", \"type\": \"t\", \"change\": {"
                + more + "\"actions\": " + actions + ", \"before\": " + before + ", \"after\": " + after + "}}]}";
    }

    private static PlannedAction only(String json) {
        PlanReading reading = PlanJson.read(json.getBytes(StandardCharsets.UTF_8));
        assertThat(reading).isInstanceOf(PlanReading.Sound.class);
        return ((PlanReading.Sound) reading).plan().actions().getFirst();
    }

    private static PlanReading.Unreadable unreadable(byte[] json) {
        PlanReading reading = PlanJson.read(json);
        assertThat(reading).isInstanceOf(PlanReading.Unreadable.class);
        return (PlanReading.Unreadable) reading;
    }

    /** They are of several providers, and each does what {@code external} does. */
    @ParameterizedTest
    @ValueSource(strings = {"external", "local_command", "shell_script", "command"})
    void every_data_source_that_starts_a_program_is_one(String type) {
        String json = HEAD + """
                , "configuration": {"root_module": {"resources": [
                 {"address": "data.T.x", "mode": "data", "type": "T", "name": "x", "expressions": {}}]}}}""".replace("T", type);
        assertThat(PlanJson.read(json.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOfSatisfying(
                        PlanReading.Sound.class,
                        sound -> assertThat(sound.plan().programs())
                                .containsExactly(new Program("data." + type + ".x", Program.Kind.EXTERNAL, type)));
    }
}
