package dev.holdpoint.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CommandTextTest {
    @Test
    void prose_is_wrapped_and_a_command_is_not() {
        String command = "`" + CommandText.allow("agents/more-memory", "a".repeat(40)) + "`.";
        assertThat(CommandText.wrap("  An approver must allow it with " + command + " Then wait.", 20))
                .containsExactly("  An approver must", "allow it with", command, "Then wait.");
        assertThat(CommandText.wrap("", 20)).containsExactly("");
    }

    @Test
    void an_address_is_one_shell_word_or_is_not_printed() {
        assertThat(CommandText.lift("data", "a.b")).contains("holdpoint guard lift data a.b");
        assertThat(CommandText.lift("data", "a.b[\"x y\"]")).contains("holdpoint guard lift data 'a.b[\"x y\"]'");
        assertThat(List.of("it's", "``", "$x", "a\nb", "x".repeat(300)))
                .allSatisfy(key -> assertThat(CommandText.lift("data", "a.b[\"" + key + "\"]"))
                        .isEmpty());
    }
}
