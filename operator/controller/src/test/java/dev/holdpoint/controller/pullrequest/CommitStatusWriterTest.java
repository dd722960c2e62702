package dev.holdpoint.controller.pullrequest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class CommitStatusWriterTest {
    private final CommitStatusWriter writer = new CommitStatusWriter();
    private final List<State> onForge = new CopyOnWriteArrayList<>();

    private void set(State state, boolean outdated, Runnable inFlight) {
        writer.set("pull", "commit", new Forge.CommitStatus(state, "", ""), () -> outdated, () -> {
            inFlight.run();
            onForge.add(state);
        });
    }

    @Test
    void progress_that_was_read_before_the_last_apply_does_not_replace_the_green_status() {
        set(State.SUCCESS, false, () -> {});
        set(State.PENDING, true, () -> {});
        assertThat(onForge).containsExactly(State.SUCCESS);

        set(State.PENDING, false, () -> {});
        set(State.PENDING, false, () -> {});
        assertThat(onForge).containsExactly(State.SUCCESS, State.PENDING);
    }

    @Test
    void the_merge_does_not_overtake_progress_that_is_being_sent() throws InterruptedException {
        Thread merge = new Thread(() -> set(State.SUCCESS, false, () -> {}));
        set(State.PENDING, false, () -> {
            merge.start();
            while (merge.isAlive() && merge.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
        });
        merge.join();

        assertThat(onForge).containsExactly(State.PENDING, State.SUCCESS);
    }
}
