package dev.holdpoint.runner.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.ApplyGate.Opening;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What every gate of an apply pod keeps, the one in memory and the one to the cluster. */
interface ApplyGateContract {
    /**
     * A pod whose order may be applied.
     *
     * @param sidecar the gate of a companion that has just started, the first or one more
     * @param takeLock somebody takes the pod's lock away
     * @param stored the state that is current; empty while there is none
     */
    record Pod(Supplier<ApplyGate> sidecar, Runnable takeLock, Supplier<Optional<byte[]>> stored) {
        ApplyGate opened() {
            ApplyGate gate = sidecar.get();
            assertThat(gate.open(ShopAtWork.RENDERED)).isEqualTo(new Opening.Go(1, 1));
            return gate;
        }

        Optional<String> state() {
            return stored.get().map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        }
    }

    Pod pod();

    private static String state(long serial) {
        return "{\"version\":4,\"serial\":" + serial + ",\"lineage\":\"l\",\"resources\":[]}";
    }

    private static boolean store(ApplyGate gate, long serial) {
        return gate.store(state(serial).getBytes(StandardCharsets.UTF_8));
    }

    private static boolean finish(ApplyGate gate) {
        return gate.finish(new ApplyOutcome.Applied(0, 1));
    }

    @Test
    default void before_it_said_go_there_is_nothing_to_store_to_take_up_or_to_end() {
        Pod pod = pod();
        ApplyGate gate = pod.sidecar().get();
        assertThat(store(gate, 1)).isFalse();
        assertThat(gate.resume(0)).isFalse();
        assertThat(finish(gate)).isFalse();
        assertThat(pod.state()).isEmpty();
    }

    @Test
    default void a_companion_that_was_started_again_stores_when_it_took_the_lock_up() {
        Pod pod = pod();
        assertThat(store(pod.opened(), 1)).isTrue();
        assertThat(pod.state()).contains(state(1));

        ApplyGate again = pod.sidecar().get();
        assertThat(store(again, 2)).isFalse();
        assertThat(again.resume(0)).isTrue();
        assertThat(store(again, 2)).isTrue();
        assertThat(pod.state()).contains(state(2));
    }

    @Test
    default void without_its_lock_a_pod_stores_nothing_and_takes_up_nothing() {
        Pod pod = pod();
        ApplyGate gate = pod.opened();
        pod.takeLock().run();
        assertThat(store(gate, 1)).isFalse();
        assertThat(pod.sidecar().get().resume(0)).isFalse();
        assertThat(pod.state()).isEmpty();
    }

    @Test
    default void an_end_gives_the_lock_back_and_stands_whoever_asks_again() {
        Pod pod = pod();
        ApplyGate gate = pod.opened();
        assertThat(finish(gate)).isTrue();
        assertThat(finish(gate)).isTrue();
        assertThat(store(gate, 1)).isFalse();

        ApplyGate again = pod.sidecar().get();
        assertThat(again.resume(0)).isFalse();
        assertThat(finish(again)).isTrue();
    }

    @Test
    default void a_candidate_is_kept_without_the_lock_by_any_companion_and_becomes_no_state() {
        Pod pod = pod();
        ApplyGate gate = pod.opened();
        pod.takeLock().run();
        byte[] left = {1, 2, 3};

        assertThat(gate.keepCandidate(left))
                .isNotEmpty()
                .isEqualTo(pod.sidecar().get().keepCandidate(left));
        assertThat(pod.state()).isEmpty();
    }
}
