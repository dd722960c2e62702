package dev.holdpoint.kubernetes.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.MovingClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PlanQuotaTest {
    private static final int MEGABYTE = 1_000_000;

    private final KubeServer kube = new KubeServer();
    private final MovingClock clock = new MovingClock();
    private final List<Runnable> beside = new ArrayList<>();
    private final PlanQuota room = new PlanQuota(kube.client(), new PlanShare(10 * MEGABYTE), clock, beside::add);

    @AfterEach
    void close() {
        kube.close();
    }

    private InfrastructurePlan plan(String name, long size) {
        InfrastructurePlan plan = new InfrastructurePlan();
        plan.getMetadata().setNamespace(Namespaces.STATE);
        plan.getMetadata().setName(name);
        plan.setSpec(new PlanSpec());
        plan.getSpec().size = size;
        plan.getSpec().secrets = List.of("a-secret");
        return kube.client().resource(plan).create();
    }

    @Test
    void plans_that_went_make_room_half_a_minute_later() {
        InfrastructurePlan large = plan("large", 9 * MEGABYTE);
        assertThat(room.problem(MEGABYTE)).isPresent();
        assertThat(room.problem(MEGABYTE / 2)).isEmpty();

        kube.client().resource(large).delete();
        assertThat(room.problem(MEGABYTE)).as("nobody counts at each question").isPresent();
        clock.pass(Duration.ofSeconds(31));
        assertThat(room.problem(MEGABYTE)).isEmpty();
    }

    /** Nobody else stores any, so the old count is never too small. */
    @Test
    void whoever_has_room_does_not_wait_for_the_next_count() {
        assertThat(room.problem(MEGABYTE)).isEmpty();
        plan("found", 9 * MEGABYTE);
        clock.pass(Duration.ofSeconds(31));
        assertThat(room.problem(MEGABYTE)).isEmpty();

        beside.forEach(Runnable::run);
        assertThat(beside).hasSize(1);
        assertThat(room.problem(MEGABYTE)).isPresent();
    }

    @Test
    void what_was_stored_while_the_others_were_counted_is_not_lost() {
        assertThat(room.problem(MEGABYTE)).isEmpty();
        clock.pass(Duration.ofSeconds(31));
        room.problem(MEGABYTE);
        InfrastructurePlan large = plan("large", 9 * MEGABYTE);
        kube.client().resource(large).delete();
        AtomicBoolean once = new AtomicBoolean();
        kube.whenAsked(request -> {
            if (once.compareAndSet(false, true)) {
                room.took(large);
            }
        });
        beside.forEach(Runnable::run);
        assertThat(room.problem(MEGABYTE)).isPresent();
    }

    @Test
    void what_was_stored_since_the_count_is_counted() {
        assertThat(room.problem(MEGABYTE)).isEmpty();
        room.took(plan("large", 9 * MEGABYTE));
        assertThat(room.problem(MEGABYTE)).isPresent();
    }
}
