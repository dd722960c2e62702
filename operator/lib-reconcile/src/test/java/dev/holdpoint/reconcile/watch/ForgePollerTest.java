package dev.holdpoint.reconcile.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.testing.MovingClock;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ForgePollerTest {
    private final MovingClock clock = new MovingClock();
    private final List<String> woken = new ArrayList<>();
    private final ForgePoller poller =
            new ForgePoller(change -> woken.add(change.getMetadata().getName()), clock, Optional.empty());
    private final InfrastructureChange first = change("first");
    private final InfrastructureChange second = change("second");
    private final Semaphore polls = new Semaphore(0);
    private volatile Supplier<Set<Long>> activity = Set::of;

    private final Forge forge = (Forge) Proxy.newProxyInstance(
            Forge.class.getClassLoader(),
            new Class<?>[] {Forge.class},
            (self, method, arguments) -> switch (method.getName()) {
                case "activity" -> {
                    polls.release();
                    yield new Forge.Activity(activity.get(), clock.instant());
                }
                case "equals" -> arguments[0] instanceof Forge;
                case "hashCode" -> 1;
                default -> "forge.example";
            });

    private static InfrastructureChange change(String name) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setName(name);
        change.getMetadata().setUid(name);
        change.getMetadata().setResourceVersion("1");
        change.setSpec(new ChangeSpec());
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = Phase.AwaitingApproval;
        return change;
    }

    /** Returns the changes that the poll woke. */
    private List<String> poll(Long... changed) {
        activity = () -> Set.of(changed);
        woken.clear();
        poller.run();
        return woken;
    }

    private List<String> fail(RuntimeException failure) {
        activity = () -> {
            throw failure;
        };
        woken.clear();
        poller.run();
        return woken;
    }

    private void readBoth() {
        poller.watch(first, forge, 1);
        poller.watch(second, forge, 2);
    }

    private void settle() {
        readBoth();
        poll();
        readBoth();
    }

    @Test
    void a_change_is_quiet_from_its_read_after_the_first_poll_until_one_of_its_pull_requests_changes() {
        readBoth();
        assertThat(poller.isQuiet(first)).isFalse();
        assertThat(poll()).containsExactlyInAnyOrder("first", "second");
        assertThat(poller.isQuiet(first)).isFalse();

        readBoth();
        poller.watch(first, forge, 7);
        assertThat(poller.isQuiet(first)).isTrue();

        assertThat(poll(1L)).containsExactly("first");
        assertThat(poll(7L)).containsExactly("first");
        assertThat(poller.isQuiet(first)).isFalse();
        assertThat(poller.isQuiet(second)).isTrue();
    }

    @Test
    void an_update_runs_the_last_task_for_its_pull_request_once() {
        settle();
        poller.onNextUpdate(forge, 7, () -> woken.add("replaced"));
        poller.onNextUpdate(forge, 7, () -> woken.add("merger"));

        assertThat(poll(8L)).isEmpty();
        assertThat(poll(7L)).containsExactly("merger");
        assertThat(poll(7L)).isEmpty();
    }

    @Test
    void one_change_a_minute_is_read_again_and_each_gets_its_turn() {
        settle();
        clock.pass(Duration.ofMinutes(9));
        assertThat(poll()).isEmpty();

        clock.pass(Duration.ofMinutes(2));
        List<String> reread = new ArrayList<>(poll());
        assertThat(reread).hasSize(1);
        assertThat(poll()).isEmpty();
        clock.pass(Duration.ofMinutes(1));
        reread.addAll(poll());

        assertThat(reread).containsExactlyInAnyOrder("first", "second");
        assertThat(poller.isQuiet(first) || poller.isQuiet(second)).isFalse();
    }

    @Test
    void a_short_outage_leaves_changes_quiet_and_a_long_one_wakes_them() {
        settle();
        fail(new Unavailable("down"));
        assertThat(poller.isQuiet(first)).isTrue();
        assertThat(fail(new Unavailable("down"))).isEmpty();

        clock.pass(Duration.ofSeconds(30));
        assertThat(fail(new Unavailable("down"))).hasSize(2);
        assertThat(poller.isQuiet(first)).isFalse();
        assertThat(fail(new Unavailable("down"))).isEmpty();
        assertThat(poll()).hasSize(2);
    }

    @Test
    void no_change_is_quiet_after_a_refused_token_or_when_polling_has_stopped() {
        settle();
        fail(new Stalled("revoked"));
        assertThat(poller.isQuiet(first)).isFalse();

        poll();
        assertThat(poller.isQuiet(first)).isTrue();
        clock.pass(RequeueIntervals.IDLE);
        assertThat(poller.isQuiet(first)).isFalse();
    }

    @Test
    void a_subscriber_shares_the_request_and_loses_no_update_when_it_fails() {
        settle();
        List<ForgePoller.Update> updates = new ArrayList<>();
        poller.subscribe("infra", forge, () -> new ForgePoller.Progress("", Set.of()), updates::add);
        polls.drainPermits();
        poll();
        poll();
        poller.subscribe("infra", forge, () -> new ForgePoller.Progress("", Set.of()), update -> {
            throw new Unavailable("busy");
        });
        poll(8L);
        poller.subscribe("infra", forge, () -> new ForgePoller.Progress("", Set.of()), updates::add);
        poll(9L);

        assertThat(updates)
                .containsExactly(new ForgePoller.Update(true, Set.of()), new ForgePoller.Update(false, Set.of(8L, 9L)));
        assertThat(polls.availablePermits()).isEqualTo(4);
    }

    @Test
    void requests_that_arrive_during_a_poll_share_one_more() throws InterruptedException {
        readBoth();
        Semaphore answer = new Semaphore(0);
        activity = () -> {
            answer.acquireUninterruptibly();
            return Set.of();
        };
        poller.pollSoon();
        polls.acquire();
        for (int request = 0; request < 100; request++) {
            poller.pollSoon();
        }
        answer.release(1000);

        assertThat(polls.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        assertThat(polls.tryAcquire(1500, TimeUnit.MILLISECONDS)).isFalse();
    }

    /** Counts its reconciles. */
    private final class Reader implements Role {
        int reconciles;
        Supplier<Duration> result = () -> RequeueIntervals.IDLE;
        boolean reachesTheForge = true;

        @Override
        public String name() {
            return "reader";
        }

        @Override
        public Duration reconcile(InfrastructureChange change) {
            reconciles++;
            if (reachesTheForge) {
                poller.watch(change, forge, 1);
            }
            return result.get();
        }

        @Override
        public void trouble(InfrastructureChange change, String why, boolean administrator) {}
    }

    @Test
    void a_reconcile_is_skipped_only_after_a_complete_one_with_no_update_since() {
        settle();
        Reader reader = new Reader();
        SkipUnchanged skip = new SkipUnchanged(poller, it -> it.getMetadata().getResourceVersion());
        Supplier<Integer> ofTwo = () -> {
            reader.reconciles = 0;
            skip.unless(first, () -> reader.reconcile(first));
            skip.unless(first, () -> reader.reconcile(first));
            return reader.reconciles;
        };
        assertThat(ofTwo.get()).isEqualTo(1);
        assertThat(ofTwo.get()).isZero();
        poll(1L);
        assertThat(ofTwo.get()).as("after activity").isEqualTo(1);

        first.getMetadata().setResourceVersion("2");
        reader.reachesTheForge = false;
        assertThat(ofTwo.get()).as("without a read").isEqualTo(2);

        reader.reachesTheForge = true;
        reader.result = () -> {
            throw new Unavailable("down");
        };
        assertThatThrownBy(() -> skip.unless(first, () -> reader.reconcile(first)))
                .isInstanceOf(Unavailable.class);
        reader.result = () -> RequeueIntervals.IDLE;
        assertThat(ofTwo.get()).as("after a failure").isEqualTo(1);

        first.getMetadata().setResourceVersion("3");
        first.getStatus().phase = Phase.Applied;
        assertThat(ofTwo.get()).as("after the end").isEqualTo(2);
    }
}
