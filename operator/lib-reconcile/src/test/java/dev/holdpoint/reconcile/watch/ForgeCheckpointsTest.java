package dev.holdpoint.reconcile.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.MovingClock;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A poller that follows two settled changes and an unsettled one is restarted. */
class ForgeCheckpointsTest {
    private final KubeServer kube = new KubeServer();
    private final MovingClock clock = new MovingClock();
    private final List<String> woken = new ArrayList<>();
    private final List<ForgePoller.Update> updates = new ArrayList<>();
    private final List<Object> cursors = new ArrayList<>();
    private final InfrastructureChange first = change("first");
    private final InfrastructureChange second = change("second");
    private volatile Supplier<Set<Long>> activity = Set::of;
    private volatile String readableStatuses = "saved";
    private Instant stoppedAt;

    private final Forge forge = (Forge) Proxy.newProxyInstance(
            Forge.class.getClassLoader(),
            new Class<?>[] {Forge.class},
            (self, method, arguments) -> switch (method.getName()) {
                case "activity" -> {
                    cursors.add(arguments[0]);
                    yield new Forge.Activity(activity.get(), clock.instant());
                }
                case "saveStatuses" -> "saved";
                case "restoreStatuses" -> arguments[0].equals(readableStatuses);
                case "equals" -> arguments[0] instanceof Forge;
                case "hashCode" -> 1;
                default -> "forge.example";
            });

    private static InfrastructureChange change(String name) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setName(name);
        change.getMetadata().setUid(name);
        change.setSpec(new ChangeSpec());
        return change;
    }

    private ForgePoller start() {
        woken.clear();
        updates.clear();
        cursors.clear();
        return new ForgePoller(
                change -> woken.add(change.getMetadata().getName()),
                clock,
                Optional.of(new ForgeCheckpoints(kube.client(), "operator", clock)));
    }

    private boolean subscribe(ForgePoller poller, String stacks) {
        return poller.subscribe("infra", forge, () -> new ForgePoller.Progress(stacks, Set.of(9L)), updates::add);
    }

    @BeforeEach
    void runForAMinute() {
        ForgePoller poller = start();
        subscribe(poller, "stacks");
        poller.run();
        poller.watch(first, forge, 1);
        poller.settle(first, "round 1");
        poller.watch(second, forge, 2);
        poller.settle(second, "round 1");
        poller.watch(change("applying"), forge, 3);
        clock.pass(Duration.ofMinutes(1));
        poller.run();
        stoppedAt = clock.instant();
        clock.pass(Duration.ofMinutes(5));
    }

    @AfterEach
    void close() {
        kube.close();
    }

    @Test
    void a_change_resumes_only_in_the_same_state_and_is_woken_by_what_happened_meanwhile() {
        ForgePoller poller = start();
        assertThat(poller.resume(first, forge, "round 2")).isFalse();
        assertThat(poller.resume(change("applying"), forge, "round 1")).isFalse();
        assertThat(poller.resume(first, forge, "round 1")).isTrue();
        assertThat(poller.resume(second, forge, "round 1")).isTrue();

        activity = () -> Set.of(2L);
        poller.run();

        assertThat(cursors).containsExactly(Optional.of(stoppedAt));
        assertThat(woken).containsExactly("second");
        assertThat(poller.isQuiet(first)).isTrue();
        assertThat(poller.resume(second, forge, "round 1")).isFalse();
    }

    @Test
    void activity_that_was_polled_before_a_change_or_a_subscriber_returns_is_not_lost() {
        ForgePoller poller = start();
        poller.resume(first, forge, "round 1");
        activity = () -> Set.of(2L);
        poller.run();
        activity = Set::of;

        assertThat(poller.resume(second, forge, "round 1")).isFalse();
        assertThat(subscribe(poller, "stacks")).isTrue();
        poller.run();
        assertThat(updates).containsExactly(new ForgePoller.Update(false, Set.of(2L, 3L, 9L)));
    }

    @Test
    void a_subscriber_with_other_stacks_sees_all_pull_requests() {
        ForgePoller poller = start();

        assertThat(subscribe(poller, "more stacks")).isFalse();
        poller.run();
        assertThat(updates).extracting(ForgePoller.Update::all).containsExactly(true);
    }

    @Test
    void a_cursor_that_the_forge_refuses_is_given_up() {
        ForgePoller poller = start();
        poller.resume(first, forge, "round 1");
        activity = () -> {
            throw new Stalled("too many updates");
        };
        poller.run();
        activity = Set::of;
        poller.run();

        assertThat(cursors).containsExactly(Optional.of(stoppedAt), Optional.empty());
        assertThat(woken).contains("first");
        assertThat(poller.resume(second, forge, "round 1")).isFalse();
    }

    @Test
    void a_resumed_change_comes_up_for_a_reread_however_often_it_is_reconciled() {
        ForgePoller poller = start();
        for (int minute = 0; minute <= RequeueIntervals.IDLE.toMinutes(); minute++) {
            assertThat(poller.resume(first, forge, "round 1")).isTrue();
            assertThat(woken).isEmpty();
            clock.pass(Duration.ofMinutes(1));
            poller.run();
        }

        assertThat(woken).containsExactly("first");
        assertThat(poller.resume(first, forge, "round 1")).isFalse();
    }

    @Test
    void a_checkpoint_of_a_release_that_saved_no_statuses_resumes() {
        editCheckpoint(text -> text.replace(",\"statuses\":\"saved\"", ""));
        readableStatuses = "";

        assertThat(start().resume(first, forge, "round 1")).isTrue();
    }

    @Test
    void nothing_resumes_after_a_day_or_from_a_damaged_checkpoint() {
        readableStatuses = "others";
        assertThat(start().resume(first, forge, "round 1")).isFalse();
        readableStatuses = "saved";
        clock.pass(Duration.ofDays(1));
        assertThat(start().resume(first, forge, "round 1")).isFalse();

        editCheckpoint(text -> "{}");
        assertThat(start().resume(first, forge, "round 1")).isFalse();
    }

    private void editCheckpoint(UnaryOperator<String> edit) {
        var lease = kube.client()
                .leases()
                .inNamespace("holdpoint-system")
                .withName("holdpoint-operator-forges")
                .get();
        lease.getMetadata().getAnnotations().replaceAll((key, text) -> edit.apply(text));
        kube.client().resource(lease).update();
    }
}
