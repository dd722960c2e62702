package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunClient;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a run pod may expect of its line, on the one that is played and on the one over TLS. */
interface RunLineContract {
    /** A line on whose other end this is to be done; nothing when empty. */
    RunClient line(Optional<Assignment> assignment) throws IOException;

    private static Assignment some() throws IOException {
        return PlayedPod.assignment(PlayedPod.stack("locals {}\n"), Optional.of(new byte[] {7}), Optional.empty());
    }

    @Test
    default void an_assignment_is_the_same_however_often_it_is_asked_for() throws IOException {
        RunClient line = line(Optional.of(some()));
        for (int ask = 0; ask < 2; ask++) {
            Assignment told = line.assignment().orElseThrow();
            assertThat(told.manifest()).isEqualTo(some().manifest());
            assertThat(told.files()).containsOnlyKeys("stacks/shop/main.tf");
            assertThat(told.state().orElseThrow()).containsExactly(7);
            assertThat(told.plan()).isEmpty();
        }
    }

    @Test
    default void a_pod_for_which_there_is_nothing_is_told_so() throws IOException {
        assertThat(line(Optional.empty()).assignment()).isEmpty();
    }

    @Test
    default void the_first_product_wins_the_same_again_is_harmless_and_another_conflicts() throws IOException {
        RunClient line = line(Optional.of(some()));
        assertThat(line.deliver(new Delivery.Failed("one"))).isEqualTo(Receipt.STORED);
        assertThat(line.deliver(new Delivery.Failed("one"))).isEqualTo(Receipt.STORED_ALREADY);
        assertThat(line.deliver(new Delivery.Failed("two"))).isEqualTo(Receipt.CONFLICT);
    }
}
