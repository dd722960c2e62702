package dev.holdpoint.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PeriodicRunnerTest {
    private static final Duration EVERY = Duration.ofMinutes(1);
    private static final Duration SOON = Duration.ofSeconds(5);

    private final PeriodicRunner lookout = new PeriodicRunner("canary", EVERY, SOON);

    @Test
    void it_is_ready_while_its_last_look_worked_whatever_it_saw() {
        assertThat(lookout.trouble()).isEqualTo("starting");

        lookout.look(() -> {
            throw new Stalled("the API server does not let us look");
        });
        assertThat(lookout.trouble()).contains("does not let us look");

        lookout.look(() -> false);
        assertThat(lookout.trouble()).isEmpty();

        lookout.look(() -> {
            throw new Unavailable("no answer");
        });
        assertThat(lookout.trouble()).contains("no answer");
    }

    @Test
    void it_looks_again_soon_after_a_look_that_failed_or_saw_trouble() {
        assertThat(lookout.look(() -> true)).isEqualTo(EVERY);
        assertThat(lookout.look(() -> false)).isEqualTo(SOON);
        assertThat(lookout.look(() -> {
                    throw new Unavailable("no answer");
                }))
                .isEqualTo(SOON);
    }
}
