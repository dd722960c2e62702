package dev.holdpoint.ports.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.holdpoint.api.ChangeStatus;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ChangeStepTest {
    private static final Instant START = Instant.parse("2026-11-20T12:00:00Z");

    private final ChangeStatus status = new ChangeStatus();

    private void end(ChangeStep step, long millis) {
        step.ended(status, START.plusMillis(millis));
    }

    @Test
    void the_comment_and_the_push_are_both_timed_from_the_verdict() {
        end(ChangeStep.BEGIN, 0);
        end(ChangeStep.PREPARE, 200);
        end(ChangeStep.PLAN, 2200);
        end(ChangeStep.REVIEW, 3000);
        end(ChangeStep.PUBLISH, 3500);
        end(ChangeStep.COMMENT, 3700);
        end(ChangeStep.PLAN, 9000);

        assertThat(ChangeStep.durations(status))
                .containsExactly(
                        entry(ChangeStep.PREPARE, Duration.ofMillis(200)),
                        entry(ChangeStep.PLAN, Duration.ofMillis(2000)),
                        entry(ChangeStep.REVIEW, Duration.ofMillis(800)),
                        entry(ChangeStep.COMMENT, Duration.ofMillis(700)),
                        entry(ChangeStep.PUBLISH, Duration.ofMillis(500)));
    }

    @Test
    void a_step_without_a_readable_start_has_no_duration_and_none_is_negative() {
        end(ChangeStep.PUBLISH, 0);
        end(ChangeStep.APPROVE, 5000);
        end(ChangeStep.VERIFY, 4000);
        status.timings.getFirst().at = "yesterday";

        assertThat(ChangeStep.durations(status)).containsExactly(entry(ChangeStep.VERIFY, Duration.ZERO));
    }

    @Test
    void a_new_round_drops_the_steps_of_the_one_before() {
        end(ChangeStep.BEGIN, 0);
        end(ChangeStep.PREPARE, 200);
        status.round = 2;

        ChangeStep.afterTransition(new ChangeStatus(), status, START.plusSeconds(60));

        assertThat(status.timings)
                .extracting(it -> it.step + " " + it.at)
                .containsExactly("begin 2026-11-20T12:01:00Z");
    }
}
