package dev.holdpoint.cli.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramCallTest {
    private static final String MORE_THAN_A_PIPE = "x".repeat(1 << 20);

    private static ProgramCall shell(String script) {
        return new ProgramCall(List.of("sh", "-c", script))
                .input(MORE_THAN_A_PIPE)
                .within(Duration.ofMinutes(1));
    }

    @Test
    void full_pipes_block_nothing() throws IOException {
        assertThat(shell("cat").run().output()).hasSameSizeAs(MORE_THAN_A_PIPE);
        assertThat(shell("cat >&2").run().errors()).hasSameSizeAs(MORE_THAN_A_PIPE);
    }

    @Test
    void a_program_that_reads_no_input_still_gives_its_reason() throws IOException {
        ProgramCall.Result result = shell("echo no >&2; exit 3").run();
        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.errors()).isEqualTo("no\n");
    }

    @Test
    void a_program_is_given_up_at_its_limit() {
        assertThatThrownBy(shell("exec sleep 60").within(Duration.ofMillis(50))::run)
                .isInstanceOf(Unavailable.class);
    }
}
