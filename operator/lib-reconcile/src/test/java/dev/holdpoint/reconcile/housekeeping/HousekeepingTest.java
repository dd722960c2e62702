package dev.holdpoint.reconcile.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HousekeepingTest {
    private final List<String> done = new ArrayList<>();

    private Housekeeping.Task failing(String name, RuntimeException failure) {
        return new Housekeeping.Task(name, () -> {
            done.add(name);
            throw failure;
        });
    }

    @Test
    void one_that_fails_keeps_no_other_back() {
        Housekeeping.of(
                        failing("git", new Unavailable("it is away")),
                        failing("key", new Stalled("another host key")),
                        failing("status", new KubernetesClientException("denied")),
                        failing("bug", new IllegalStateException("a bug")),
                        new Housekeeping.Task("last", () -> done.add("last")))
                .run();

        assertThat(done).containsExactly("git", "key", "status", "bug", "last");
    }

    @Test
    void a_role_that_is_told_to_end_begins_no_other() {
        Housekeeping.of(
                        new Housekeeping.Task(
                                "first", () -> Thread.currentThread().interrupt()),
                        new Housekeeping.Task("second", () -> done.add("second")))
                .run();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(done).isEmpty();
    }
}
