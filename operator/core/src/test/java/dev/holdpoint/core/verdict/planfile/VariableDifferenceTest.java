package dev.holdpoint.core.verdict.planfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.GivenVariable;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.verdict.planfile.VariableDifference.Fit;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an engine makes of a variable's value is the same value; anything else is a forged one. */
@Tag("slow")
@Tag("release")
class VariableDifferenceTest {
    private static final Value A = new Value.Text("a");
    private static final Value B = new Value.Text("b");

    private static Fit fit(String type, String written, Value shown) {
        return VariableDifference.of(Map.of("x", given(type, written)), Map.of("x", shown))
                .getOrDefault("x", Fit.SAME);
    }

    private static GivenVariable given(String type, String written) {
        Body body = ((HclReading.Read) HclReader.read("type = " + type + "\nvalue = " + written + "\n")).body();
        return new GivenVariable(
                body.attribute("value").orElseThrow().value(),
                Optional.of(body.attribute("type").orElseThrow().value()));
    }

    private static Value many(Value... items) {
        return new Value.Many(List.of(items));
    }

    private static Value object(String name, Value value) {
        return Value.Fields.of(Map.of(name, value));
    }

    @Test
    void numbers_and_texts_are_turned_into_each_other() {
        assertThat(fit("number", "\"1\"", new Value.Digits("1"))).isEqualTo(Fit.SAME);
        assertThat(fit("number", "1E5", new Value.Digits("100000"))).isEqualTo(Fit.SAME);
        assertThat(fit("string", "true", new Value.Text("true"))).isEqualTo(Fit.SAME);
        assertThat(fit("number", "-1", new Value.Digits("-1"))).isEqualTo(Fit.SAME);
        assertThat(fit("number", "1", new Value.Digits("2"))).isEqualTo(Fit.OTHER);
    }

    /** In YAML the indent says what belongs to what. */
    @Test
    void a_heredoc_loses_the_indent_that_all_its_lines_have_and_no_other() {
        String written = "<<-END\n    allow:\n \n      admin: true\n    END";
        assertThat(fit("string", written, new Value.Text("allow:\n \n  admin: true\n")))
                .isEqualTo(Fit.SAME);
        assertThat(fit("string", written, new Value.Text("allow:\n \nadmin: true\n")))
                .isEqualTo(Fit.OTHER);
    }

    @Test
    void a_heredoc_that_was_written_on_windows_is_no_forgery() {
        assertThat(fit("string", "<<END\r\nkey\r\nEND", new Value.Text("key\r\n")))
                .isEqualTo(Fit.SAME);
    }

    @Test
    void only_a_set_has_an_order_of_its_own() {
        assertThat(fit("set(string)", "[\"b\", \"a\", \"b\"]", many(A, B))).isEqualTo(Fit.SAME);
        assertThat(fit("list(string)", "[\"b\", \"a\"]", many(A, B))).isEqualTo(Fit.OTHER);
        assertThat(fit("any", "[\"b\", \"a\"]", many(A, B))).isEqualTo(Fit.OTHER);
        assertThat(fit("set(string)", "[\"a\"]", many(A, B))).isEqualTo(Fit.OTHER);
        assertThat(fit("set(string)", "[\"a\", \"b\"]", many(A))).isEqualTo(Fit.OTHER);
    }

    @Test
    void a_member_is_filled_in_or_dropped_only_as_the_type_says() {
        String type = "object({region = optional(string, \"a\"), port = optional(number, -1)})";
        Value filled = Value.Fields.of(Map.of("region", A, "port", new Value.Digits("-1")));
        assertThat(fit(type, "{}", filled)).isEqualTo(Fit.SAME);
        assertThat(fit(type, "{ other = 1 }", filled)).isEqualTo(Fit.SAME);
        assertThat(fit(type, "{ other = 1 }", object("other", new Value.Digits("1"))))
                .as("as it stands in a file")
                .isEqualTo(Fit.SAME);
        assertThat(fit(type, "{ region = \"b\" }", Value.Fields.of(Map.of())))
                .as("apply would fill in another region")
                .isEqualTo(Fit.OTHER);
        assertThat(fit(type, "{ region = \"b\" }", filled)).isEqualTo(Fit.OTHER);
        assertThat(fit("map(string)", "{ a = \"a\" }", Value.Fields.of(Map.of())))
                .isEqualTo(Fit.OTHER);
    }

    @Test
    void null_is_null() {
        assertThat(fit("string", "null", Value.nothing())).isEqualTo(Fit.SAME);
        assertThat(fit("string", "null", A)).isEqualTo(Fit.OTHER);
    }

    @Test
    void keys_may_be_numbers_and_truth_may_be_a_digit() {
        assertThat(fit("map(string)", "{ 80 = \"a\" }", object("80", A))).isEqualTo(Fit.SAME);
        assertThat(fit("bool", "\"1\"", new Value.Flag(true))).isEqualTo(Fit.SAME);
        assertThat(fit("bool", "\"1\"", new Value.Flag(false))).isEqualTo(Fit.OTHER);
    }

    @Test
    void a_large_set_is_compared_as_a_whole_and_another_one_ends() {
        int most = 100_000;
        String numbers =
                IntStream.range(0, most).mapToObj(Integer::toString).collect(Collectors.joining(", ", "[", "]"));
        List<Value> same = IntStream.range(0, most)
                .mapToObj(i -> (Value) new Value.Digits(Integer.toString(most - 1 - i)))
                .toList();
        List<Value> other = IntStream.range(0, most)
                .mapToObj(i -> (Value) new Value.Digits(Integer.toString(i + 1)))
                .toList();
        assertTimeoutPreemptively(Duration.ofMinutes(3), () -> {
            assertThat(fit("set(number)", numbers, new Value.Many(same))).isEqualTo(Fit.SAME);
            assertThat(fit("set(number)", numbers, new Value.Many(other))).isNotEqualTo(Fit.SAME);
        });
    }

    /** Each of the levels takes four times the work. */
    @Test
    void what_is_nested_on_purpose_ends() {
        Value shown = A;
        for (int i = 0; i < 16; i++) {
            shown = many(shown, shown);
        }
        Value deep = shown;
        String twice = "\"b\"";
        for (int i = 0; i < 16; i++) {
            twice = "[" + twice + ", " + twice + "]";
        }
        String written = twice;
        assertTimeoutPreemptively(
                Duration.ofSeconds(20),
                () -> assertThat(fit("set(".repeat(16) + "string" + ")".repeat(16), written, deep))
                        .isNotEqualTo(Fit.SAME));
    }

    /** Whoever forges a plan may also write the variables beside the one that matters. */
    @Test
    void a_forged_value_is_told_from_the_one_in_git_whatever_stands_beside_it() {
        int many = 1_500;
        GivenVariable set = given(
                "set(object({a = number}))",
                IntStream.range(0, many)
                        .mapToObj(i -> "{ a = " + i + " }")
                        .collect(Collectors.joining(", ", "[", "]")));
        Value shown = new Value.Many(IntStream.range(0, many)
                .mapToObj(i -> object("a", new Value.Digits(Integer.toString(many - 1 - i))))
                .toList());
        GivenVariable text = given("string", "\"a\"");
        Map<String, Value> plan = Map.of("a", shown, "b", shown, "forged", B, "same", A);
        Map<String, GivenVariable> git = new LinkedHashMap<>();
        git.put("b", set);
        git.put("a", set);
        git.put("same", text);
        git.put("forged", text);
        Map<String, Fit> found = VariableDifference.of(git, plan);
        assertThat(found).containsEntry("forged", Fit.OTHER).doesNotContainKey("same");
        // A table has another order in each process, and all who judge a plan have to say the same.
        assertThat(VariableDifference.of(new TreeMap<>(git), plan)).isEqualTo(found);
    }
}
