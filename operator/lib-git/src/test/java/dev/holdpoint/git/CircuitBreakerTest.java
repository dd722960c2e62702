package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A call inside a call stands for a second thread that comes while the first waits for the remote. */
class CircuitBreakerTest {
    private long now;
    private final CircuitBreaker breaker = new CircuitBreaker(() -> now);

    private void failAfter(Duration time) {
        assertThatThrownBy(() -> breaker.call(() -> {
                    now += time.toNanos();
                    throw new Unavailable("does not answer");
                }))
                .isInstanceOf(Unavailable.class);
    }

    @Test
    void after_a_timeout_only_one_caller_tries_until_the_remote_answers() {
        failAfter(CircuitBreaker.SLOW);
        breaker.call(() -> assertThatThrownBy(() -> breaker.call(() -> "second"))
                .isInstanceOf(Unavailable.class)
                .hasMessage("does not answer"));
        assertThat(breaker.call(() -> breaker.call(() -> "second"))).isEqualTo("second");
    }

    @Test
    void a_quick_failure_keeps_nobody_from_trying() {
        failAfter(Duration.ofMillis(10));
        assertThat(breaker.call(() -> breaker.call(() -> "second"))).isEqualTo("second");
    }
}
