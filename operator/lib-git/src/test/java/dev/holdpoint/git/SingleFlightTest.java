package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Unavailable;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Many who ask at once share an answer, and it is never older than the question. */
class SingleFlightTest {
    private final SingleFlight<Integer> together = new SingleFlight<>();
    private final AtomicInteger looks = new AtomicInteger();

    @Test
    void fifty_who_ask_while_a_look_goes_on_share_the_next_one() throws InterruptedException {
        CountDownLatch began = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        Thread first = Thread.startVirtualThread(() -> together.look(() -> {
            began.countDown();
            await(end);
            return looks.incrementAndGet();
        }));
        began.await();
        Queue<Integer> seen = new ConcurrentLinkedQueue<>();
        List<Thread> later = IntStream.range(0, 50)
                .mapToObj(i -> Thread.ofPlatform().start(() -> seen.add(together.look(looks::incrementAndGet))))
                .toList();
        while (later.stream().anyMatch(thread -> thread.getState() != Thread.State.WAITING)) {
            Thread.onSpinWait();
        }
        end.countDown();
        first.join();
        for (Thread thread : later) {
            thread.join();
        }

        assertThat(seen).hasSize(50).containsOnly(2);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void each_question_after_an_answer_is_asked_anew() {
        assertThat(together.look(looks::incrementAndGet)).isEqualTo(1);
        assertThat(together.look(looks::incrementAndGet)).isEqualTo(2);
    }

    @Test
    void a_failure_is_told_as_it_is_and_holds_up_nobody() {
        assertThatThrownBy(() -> together.look(() -> {
                    throw new Unavailable("it is away");
                }))
                .isInstanceOf(Unavailable.class);

        assertThat(together.look(looks::incrementAndGet)).isEqualTo(1);
    }
}
