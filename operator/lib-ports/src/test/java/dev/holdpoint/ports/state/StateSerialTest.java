package dev.holdpoint.ports.state;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class StateSerialTest {

    private static final String STATE =
            "{\"version\": 4,\r\n \"outputs\": {\"serial\": {\"value\": \"grüße\", \"serial\": 9}},"
                    + " \"serial\" : %d, \"lineage\": \"a\", \"size\": 1.50}\n";

    @Test
    void only_the_digits_of_the_top_level_serial_change() {
        for (long serial : List.of(1L, 99L, 100_000L)) {
            assertThat(StateSerial.replaced(STATE.formatted(98).getBytes(UTF_8), serial))
                    .hasValueSatisfying(
                            state -> assertThat(new String(state, UTF_8)).isEqualTo(STATE.formatted(serial)));
        }
    }

    @Test
    void other_documents_are_refused() {
        for (String text : List.of(
                "",
                "[]",
                "{\"version\": 4}",
                "{\"version\": 4, \"serial\": \"1\"}",
                "{\"version\": 4, \"serial\": 1, \"serial\": 2}",
                "{\"version\": 4, \"serial\": 1, \"Serial\": 2}",
                "{\"version\": 4, \"serial\": 1")) {
            assertThat(StateSerial.replaced(text.getBytes(UTF_8), 5)).as(text).isEmpty();
        }
        assertThat(StateSerial.replaced(STATE.formatted(1).getBytes(UTF_16LE), 5))
                .isEmpty();
    }
}
