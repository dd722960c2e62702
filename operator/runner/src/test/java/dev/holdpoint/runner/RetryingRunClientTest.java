package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.testing.InstantSleeper;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RetryingRunClientTest {
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private int silent;
    private int calls;
    private boolean stalled;
    private Receipt receipt = Receipt.STORED;

    @Test
    void a_role_that_is_away_for_a_moment_still_gets_the_product() {
        silent = 2;

        assertThat(runClient(Duration.ofSeconds(10)).deliver(new Delivery.Failed("x")))
                .isTrue();
        assertThat(calls).isEqualTo(3);
    }

    @Test
    void a_role_that_stays_away_is_told_apart_from_one_that_took_it() {
        silent = Integer.MAX_VALUE;

        assertThat(runClient(Duration.ofMillis(300)).deliver(new Delivery.Failed("x")))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(Receipt.class)
    void every_receipt_ends_the_matter(Receipt given) {
        receipt = given;

        assertThat(runClient(Duration.ofSeconds(1)).deliver(new Delivery.Failed("secret")))
                .isTrue();
        assertThat(log.toString(StandardCharsets.UTF_8))
                .contains(PodLogText.of(given))
                .doesNotContain("secret");
    }

    @Test
    void a_role_that_is_stalled_has_taken_nothing() {
        stalled = true;

        assertThat(runClient(Duration.ofSeconds(1)).deliver(new Delivery.Failed("x")))
                .isFalse();
    }

    private RetryingRunClient runClient(Duration patience) {
        RunClient line = new RunClient() {
            @Override
            public Optional<Assignment> assignment() {
                return Optional.empty();
            }

            @Override
            public Receipt deliver(Delivery delivery) {
                calls++;
                if (stalled) {
                    throw new Stalled("too large");
                }
                if (silent > 0) {
                    silent--;
                    throw new Unavailable("away");
                }
                return receipt;
            }
        };
        return new RetryingRunClient(
                line, patience, new PrintStream(log, true, StandardCharsets.UTF_8), new InstantSleeper());
    }
}
