package dev.holdpoint.reconcile.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunApi.RunPod;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What every desk keeps to, the one in memory and those of both roles. */
public interface RunApiContract {
    /**
     * A desk that waits for the product of one run.
     *
     * @param pod of that run
     * @param product one that it may have, with these bytes
     * @param kept the bytes of the product that the role works with; empty while there is none
     */
    record Scene(RunApi desk, RunPod pod, Function<byte[], Delivery> product, Supplier<Optional<byte[]>> kept) {
        public Receipt deliver(RunPod by, String bytes) {
            return desk.deliver(by, product.apply(bytes.getBytes(StandardCharsets.UTF_8)));
        }

        Optional<String> keeps() {
            return kept.get().map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        }
    }

    Scene context();

    private static RunPod ofRound(RunPod pod, int round) {
        return new RunPod(pod.kind(), pod.namespace(), pod.pod(), pod.podUid(), pod.job(), pod.changeUid(), round);
    }

    @Test
    default void an_assignment_is_the_same_however_often_it_is_asked_for() {
        Scene context = context();
        String first = context.desk().assignment(context.pod()).orElseThrow().manifest();
        assertThat(context.desk().assignment(context.pod()).orElseThrow().manifest())
                .isEqualTo(first);
    }

    @Test
    default void the_first_product_wins_and_the_same_again_is_harmless() {
        Scene context = context();
        context.desk().assignment(context.pod());
        assertThat(context.keeps()).isEmpty();
        assertThat(context.deliver(context.pod(), "one")).isEqualTo(Receipt.STORED);
        assertThat(context.deliver(context.pod(), "one")).isIn(Receipt.STORED, Receipt.STORED_ALREADY);
        assertThat(context.deliver(context.pod(), "two")).isNotEqualTo(Receipt.UNWANTED);
        assertThat(context.keeps()).contains("one");
    }

    @Test
    default void a_run_of_another_round_gets_nothing_and_gives_nothing() {
        Scene context = context();
        context.desk().assignment(context.pod());
        RunPod late = ofRound(context.pod(), 2);
        assertThat(context.desk().assignment(late)).isEmpty();
        assertThat(context.deliver(late, "late")).isEqualTo(Receipt.UNWANTED);
        assertThat(context.keeps()).isEmpty();
    }
}
