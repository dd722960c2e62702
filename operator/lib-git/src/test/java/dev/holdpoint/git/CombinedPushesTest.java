package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class CombinedPushesTest {
    private final Semaphore remote = new Semaphore(0);
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final CombinedPushes pushes = new CombinedPushes(
            moves -> {
                remote.acquireUninterruptibly();
                sent.add(moves.stream().map(RefMove::ref).collect(Collectors.joining("+")));
                return sent.getLast().contains("secret")
                        ? new PushResult.Denied(moves.getFirst().ref(), "no")
                        : new PushResult.Done();
            },
            3);

    /** All others arrive while the first is being sent. */
    private List<PushResult> push(String... refs) {
        List<CompletableFuture<PushResult>> results = new ArrayList<>();
        for (String ref : refs) {
            results.add(CompletableFuture.supplyAsync(
                    () -> pushes.push(List.of(new RefMove(ref, Optional.empty(), Optional.of("a")))), task -> {
                        Thread thread = Thread.ofPlatform().start(task);
                        while (thread.getState() != Thread.State.WAITING) {
                            Thread.onSpinWait();
                        }
                    }));
        }
        remote.release(100);
        return results.stream().map(CompletableFuture::join).toList();
    }

    @Test
    void waiting_pushes_of_different_refs_are_sent_as_one() {
        assertThat(push("a", "b", "c", "b")).containsOnly(new PushResult.Done());
        assertThat(sent).containsExactly("a", "b+c", "b");
    }

    @Test
    void a_combined_push_stays_within_the_limit() {
        assertThat(push("a", "b", "c", "d", "e", "f")).containsOnly(new PushResult.Done());
        assertThat(sent).containsExactly("a", "b+c+d", "e+f");
    }

    @Test
    void a_refusal_reaches_only_the_push_that_caused_it() {
        assertThat(push("a", "b", "secret"))
                .containsExactly(new PushResult.Done(), new PushResult.Done(), new PushResult.Denied("secret", "no"));
    }
}
