package dev.holdpoint.runner.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BodyLimiterTest {
    private static final OptionalLong LARGEST = OptionalLong.of(Wire.MAX_DELIVERY);
    private static final OptionalLong SMALL = OptionalLong.of(100);

    private final BodyLimiter room = new BodyLimiter(Duration.ofMillis(50));

    private void mustBeFull(OptionalLong one) {
        assertThatThrownBy(() -> room.take(one)).isInstanceOf(Unavailable.class);
    }

    @Test
    void beside_the_largest_there_is_room_for_nobody() {
        int taken = room.take(LARGEST);
        mustBeFull(SMALL);

        room.giveBack(taken);
        room.take(SMALL);
        mustBeFull(LARGEST);
    }

    @Test
    void who_does_not_say_how_much_comes_or_says_too_much_takes_all_of_it() {
        for (OptionalLong one : new OptionalLong[] {OptionalLong.empty(), OptionalLong.of(Long.MAX_VALUE)}) {
            int taken = room.take(one);
            mustBeFull(SMALL);
            room.giveBack(taken);
        }
    }

    @Test
    void four_small_ones_are_read_at_once_and_no_more() {
        for (int i = 0; i < 4; i++) {
            room.take(SMALL);
        }
        mustBeFull(SMALL);
    }

    @Test
    void whoever_waits_gets_the_room_when_it_is_free() {
        BodyLimiter patient = new BodyLimiter(Duration.ofSeconds(30));
        int taken = patient.take(LARGEST);
        CompletableFuture<Integer> next = CompletableFuture.supplyAsync(() -> patient.take(LARGEST));

        patient.giveBack(taken);
        assertThat(next).succeedsWithin(Duration.ofSeconds(20));
    }
}
