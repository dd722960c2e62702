package dev.holdpoint.app.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.policy.RuleTrouble;
import dev.holdpoint.app.process.PodLayout;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Where nobody watches metrics or events, the log says it all the same. */
class CanaryAlarmTest {
    private final CanaryCommand canary = new CanaryCommand(PodLayout.POD);
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final PrintStream before = System.err;

    @BeforeEach
    void listen() {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void leave() {
        System.setErr(before);
    }

    @Test
    void each_look_at_a_rule_that_is_off_says_which_and_so_does_the_first_without() {
        RuleTrouble off = RuleTrouble.of("holdpoint-s1", "it did not deny POST /apis/x");

        assertThat(canary.look(() -> List.of(off))).isFalse();
        assertThat(said()).contains("ERROR").contains("role=canary alarm=" + off.what());
        assertThat(canary.look(() -> List.of(off))).isFalse();
        assertThat(said()).contains("role=canary alarm=" + off.what());

        assertThat(canary.look(List::of)).isTrue();
        assertThat(said()).contains("role=canary the rules are in force again");
        assertThat(canary.look(List::of)).isTrue();
        assertThat(said()).isEmpty();
    }

    private String said() {
        String lines = log.toString(StandardCharsets.UTF_8);
        log.reset();
        return lines;
    }
}
