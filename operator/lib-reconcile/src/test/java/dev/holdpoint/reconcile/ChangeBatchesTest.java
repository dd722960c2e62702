package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChangeBatchesTest {
    private final List<Runnable> tasks = new ArrayList<>();
    private final List<List<String>> batches = new ArrayList<>();
    private final List<String> woken = new ArrayList<>();
    private Runnable duringFirst = () -> {};
    private Duration delay = RequeueIntervals.IDLE;
    private final ChangeBatches queue = new ChangeBatches(
            (after, task) -> tasks.add(task), it -> woken.add(it.getMetadata().getUid()), (key, changes) -> {
                assertThat(changes).as("only outlines are kept").allMatch(it -> it.getSpec().reasoning == null);
                batches.add(
                        changes.stream().map(it -> it.getMetadata().getUid()).toList());
                if (batches.size() == 1) {
                    duringFirst.run();
                }
                return batches.getLast().stream().collect(Collectors.toMap(uid -> uid, any -> delay));
            });

    private static InfrastructureChange change(String uid) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setUid(uid);
        change.setSpec(new ChangeSpec());
        change.getSpec().reasoning = "long";
        return change;
    }

    private void submit(String uid) {
        queue.submit("infra", change(uid), true);
    }

    private void work() {
        while (!tasks.isEmpty()) {
            tasks.removeFirst().run();
        }
    }

    @Test
    void a_change_that_arrives_during_a_batch_waits_for_the_next() {
        List.of("a", "b", "a").forEach(this::submit);
        queue.submit("elsewhere", change("x"), true);
        duringFirst = () -> submit("c");
        assertThat(tasks).as("one worker for each key").hasSize(2);
        work();
        assertThat(batches).containsExactly(List.of("a", "b"), List.of("c"), List.of("x"));
        assertThat(woken).isEmpty();
    }

    @Test
    void an_update_during_a_batch_is_not_lost() {
        submit("a");
        duringFirst = () -> assertThat(queue.defers(change("a"))).isTrue();
        work();
        assertThat(woken).containsExactly("a");
        assertThat(queue.defers(change("a"))).isFalse();
    }

    @Test
    void an_approval_goes_before_hundreds_of_refusals() {
        IntStream.range(0, 500).forEach(i -> queue.submit("infra", change("refused-" + i), false));
        submit("vote");
        work();
        assertThat(batches.getFirst()).startsWith("vote").hasSize(21);
        assertThat(batches.stream().flatMap(List::stream)).hasSize(501);
    }

    @Test
    void a_change_has_one_timer() {
        delay = RequeueIntervals.AGAIN;
        submit("a");
        tasks.removeFirst().run();
        submit("a");
        work();
        assertThat(woken).containsExactly("a");
    }

    @Test
    void the_changes_of_a_failed_batch_are_retried() {
        duringFirst = () -> {
            throw new Unavailable("away");
        };
        List.of("a", "b").forEach(this::submit);
        work();
        assertThat(woken).containsExactly("a", "b");
    }
}
