package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.Unavailable;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RepositoryTasksTest {
    private final BlockingQueue<String> done = new LinkedBlockingQueue<>();

    @Test
    void a_repository_that_hangs_is_tried_once_while_the_others_go_on() throws InterruptedException {
        RepositoryTasks<String> tasks = new RepositoryTasks<>("test", name -> name, Clock.systemUTC());
        CompletableFuture<String> answer = new CompletableFuture<>();
        AtomicInteger tried = new AtomicInteger();
        while (done.size() < 3) {
            tasks.run(List.of("dead", "alive"), name -> {
                if (name.equals("dead")) {
                    tried.incrementAndGet();
                    answer.join();
                } else {
                    done.add(name);
                }
            });
            Thread.sleep(10);
        }
        assertThat(tried).hasValue(1);
        answer.complete("back");
    }

    @Test
    void fast_repositories_are_done_when_it_returns_whichever_of_them_fails() {
        Clock stopped = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
        new RepositoryTasks<String>("test", name -> name, stopped).run(List.of("a", "broken", "b"), name -> {
            if (name.equals("broken")) {
                throw new Unavailable("away");
            }
            done.add(name);
        });
        assertThat(done).containsExactlyInAnyOrder("a", "b");
    }
}
