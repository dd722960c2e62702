package dev.holdpoint.app.roles;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.reconcile.RunningTasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoleHealthTest {
    private long now;
    private final List<String> disconnected = new ArrayList<>();
    private final RunningTasks loop = new RunningTasks(() -> now);
    private final RoleHealth health = new RoleHealth(() -> now);

    private void start() {
        health.started(() -> disconnected, List.of(loop));
    }

    @Test
    void a_role_that_is_starting_is_alive_and_not_ready() {
        now += Duration.ofHours(1).toNanos();
        assertThat(health.notReady()).isEqualTo("starting");
        assertThat(health.notAlive()).isEmpty();
        start();
        assertThat(health.notReady()).isEmpty();
    }

    @Test
    void a_disconnected_watch_fails_readiness_first_and_liveness_later() {
        start();
        disconnected.add("StackState");
        assertThat(health.notReady()).isEmpty();
        now += RoleHealth.NOT_READY_AFTER.toNanos();
        assertThat(health.notReady()).isEqualTo("the watch on StackState has been disconnected for 10 s");
        assertThat(health.notAlive()).isEmpty();
        now += RoleHealth.NOT_ALIVE_AFTER.toNanos();
        assertThat(health.notAlive()).contains("StackState");
    }

    @Test
    void short_disconnections_do_not_add_up() {
        start();
        for (int i = 0; i < 100; i++) {
            disconnected.add("Job");
            assertThat(health.notReady()).isEmpty();
            now += Duration.ofSeconds(6).toNanos();
            assertThat(health.notReady() + health.notAlive()).isEmpty();
            disconnected.clear();
            assertThat(health.notReady()).isEmpty();
        }
    }

    @Test
    void a_task_that_never_ends_fails_liveness() {
        start();
        loop.begin("the reconcile of agents/a");
        loop.begin("the reconcile of agents/b");
        loop.end("the reconcile of agents/b");
        now += RoleHealth.STUCK_AFTER.toNanos();
        assertThat(health.notAlive()).isEmpty();
        now++;
        assertThat(health.notAlive()).isEqualTo("the reconcile of agents/a has been running for over 30 minutes");
    }
}
