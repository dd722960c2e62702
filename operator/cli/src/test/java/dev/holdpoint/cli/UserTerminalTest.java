package dev.holdpoint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.admin.SettingsCommand;
import dev.holdpoint.cli.check.CheckCommand;
import dev.holdpoint.cli.check.ScanCommand;
import dev.holdpoint.cli.init.AdoptCommand;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserTerminalTest {
    private final StringWriter said = new StringWriter();
    private final UserTerminal terminal = Cli.terminal(said);

    @Test
    void a_line_cannot_start_another_or_move_the_cursor() {
        terminal.say("a\nb\033[2J");
        assertThat(said.toString().lines()).containsExactly("a\\u{a}b\\u{1b}[2J");
    }

    @Test
    void an_error_keeps_its_layout_and_is_escaped() {
        assertThat(terminal.report(UserError.refused("$1\r\n\tb\rc"))).isEqualTo(Exit.REFUSED);
        assertThat(said.toString().lines()).containsExactly("error: $1", "\tb\\u{d}c");
    }

    @Test
    void data_is_unchanged() {
        terminal.data("a\r\n\033");
        assertThat(said).hasToString("a\r\n\033");
    }

    @Test
    void without_input_nothing_is_confirmed() {
        assertThat(terminal.prompt("Import?")).isEmpty();
        assertThat(terminal.confirms("Sign\b?")).isFalse();
        assertThat(said.toString().lines()).containsExactly("Sign\\u{8}? [y/N] ");
    }

    @Test
    void commands_report_a_missing_path_in_one_format(@TempDir Path folder) {
        String missing = folder.resolve("missing").toString();
        assertThat(List.of(
                        Cli.run(new CheckCommand(), missing),
                        Cli.run(new ScanCommand(), missing),
                        Cli.run(new AdoptCommand(), missing, "--out", missing),
                        Cli.run(new SettingsCommand(), "verify", "-f", missing)))
                .allSatisfy(run -> {
                    assertThat(run.exit()).isEqualTo(Exit.BAD_INPUT);
                    assertThat(run.output())
                            .startsWith("error: ")
                            .contains(missing)
                            .hasLineCount(1);
                });
    }
}
