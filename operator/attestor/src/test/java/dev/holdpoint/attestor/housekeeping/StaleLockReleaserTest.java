package dev.holdpoint.attestor.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lock that a deleted change left behind is given back when its pod can write no more, and not a moment before. */
@Tag("slow")
@Tag("release")
class StaleLockReleaserTest {
    private static final long ORDER = 7;
    private static final String POD = "a-pod";

    /** The shop says nothing about its credentials, so they may live for an hour. */
    private static final Duration CREDENTIAL = Duration.ofHours(1);

    private static final String CHANGES = "/infrastructurechanges";

    @TempDir
    private Path folder;

    private ShopWorld world;
    private StaleLockReleaser locks;
    private StateVersion stored;

    /** The change was approved, its pod took the lock and is gone, and so is the change. */
    @BeforeEach
    void held() {
        world = new ShopWorld(folder);
        world.git.append(
                world.shop.vote("ada", "approve", 1),
                world.shop.approved(1, ORDER, "ada"),
                new PodIntended(new PlanApproved.Place(Shop.STACK, ORDER), POD));
        hold(ORDER);
        locks = new StaleLockReleaser(Lister.uncached(world.kube.client()), world.ports(), world.changes());
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void hold(long order) {
        world.state(status -> {
            status.fence = 3L;
            status.lastOrder = order;
            status.current = stored;
            status.lock = new LockStatus();
            status.lock.holder = POD;
            status.lock.order = order;
            status.lock.fence = 3L;
            status.lock.change = "agents/more-memory";
        });
    }

    private void look(Duration later) {
        world.now = world.now.plus(later);
        locks.free();
    }

    /** As often as it takes when nothing stands against it. */
    private void lookUntilAllHasLapsed() {
        look(Duration.ZERO);
        look(CREDENTIAL.plusMinutes(1));
    }

    private StackStateStatus state() {
        return world.ports().stateStore().find(Shop.STACK).orElseThrow().getStatus();
    }

    private void run(Optional<String> ended) {
        world.runs.pods.add(POD);
        world.runs.sights.put(
                RunKind.APPLY,
                new Runs.Observation(
                        "job",
                        1,
                        Optional.of(POD),
                        ended,
                        Shop.NOW,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of()));
    }

    @Test
    void it_is_free_when_the_credentials_of_the_pod_have_lapsed_and_fence_and_order_stay() {
        look(Duration.ZERO);
        look(CREDENTIAL);
        assertThat(state().lock).isNotNull();

        look(Duration.ofMinutes(1));
        assertThat(state().lock).isNull();
        assertThat(state().fence).isEqualTo(3);
        assertThat(state().lastOrder).isEqualTo(ORDER);
    }

    /** D8 was passed by, or a backup of etcd put back: the next plan of the base branch would destroy what was applied. */
    @Test
    void what_may_be_applied_and_not_merged_keeps_it_until_the_ledger_knows_its_end() {
        stored = new StateVersion();
        stored.fence = 3L;
        hold(ORDER);
        lookUntilAllHasLapsed();
        assertThat(state().lock).isNotNull();

        world.git.append(new ChangeEnded(
                ChangeEnded.End.FAILED,
                new ChangeEnded.Subject("agents/more-memory", ShopWorld.UID, 1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "the apply pod is gone"));
        look(Duration.ofMinutes(1));
        look(CREDENTIAL.plusMinutes(1));
        assertThat(state().lock).isNull();
    }

    @Test
    void a_pod_that_works_is_left_alone() {
        run(Optional.empty());
        lookUntilAllHasLapsed();

        assertThat(state().lock).isNotNull();
        assertThat(world.runs.pods).containsExactly(POD);
    }

    @Test
    void a_pod_that_has_ended_is_removed_first_and_its_time_begins_then() {
        run(Optional.of("failed"));
        look(Duration.ofHours(5));
        assertThat(world.runs.pods).isEmpty();

        look(Duration.ofMinutes(1));
        assertThat(state().lock).isNotNull();
        look(CREDENTIAL.plusMinutes(1));
        assertThat(state().lock).isNull();
    }

    @Test
    void the_lock_of_a_change_that_exists_is_its_own_business() {
        world.change(Phase.Failed);
        run(Optional.of("failed"));
        lookUntilAllHasLapsed();

        assertThat(state().lock).isNotNull();
        assertThat(world.runs.pods).containsExactly(POD);
    }

    /** The lock knows the name alone, the ledger whose it was. */
    @Test
    void a_new_change_of_the_same_name_does_not_keep_it() {
        InfrastructureChange other = world.change(Phase.Planning);
        world.kube.client().resource(other).delete();
        other.getMetadata().setUid("another-uid");
        other.getMetadata().setResourceVersion(null);
        world.install(other);
        lookUntilAllHasLapsed();

        assertThat(state().lock).isNull();
    }

    @Test
    void an_order_that_the_ledger_does_not_know_is_kept() {
        hold(ORDER + 1);
        lookUntilAllHasLapsed();

        assertThat(state().lock).isNotNull();
    }

    @Test
    void under_settings_that_are_not_in_force_nothing_is_concluded() {
        world.kube.client().resource(world.shop.repository(2, "attestor")).update();
        lookUntilAllHasLapsed();

        assertThat(state().lock).isNotNull();
    }

    /** Else an API server that is starting would make every change look deleted. */
    @Test
    void while_nobody_can_say_whether_the_change_exists_nothing_is_touched() {
        run(Optional.of("failed"));
        for (int code : new int[] {403, 404, 500, 503}) {
            world.kube.whenFailing(request -> request.endsWith(CHANGES) ? code : 0);
            look(CREDENTIAL.plusMinutes(1));
            look(CREDENTIAL.plusMinutes(1));
        }
        assertThat(world.runs.pods).containsExactly(POD);
        assertThat(state().lock).isNotNull();
    }

    @Test
    void a_pod_that_cannot_be_looked_for_is_not_gone() {
        world.runs.beforePods = () -> {
            throw new Unavailable("no answer");
        };
        lookUntilAllHasLapsed();
        assertThat(state().lock).isNotNull();

        world.runs.beforePods = () -> {};
        look(Duration.ofMinutes(1));
        assertThat(state().lock).isNotNull();
    }

    @Test
    void a_write_that_failed_is_done_the_next_time() {
        world.kube.whenFailing(request -> request.startsWith("PUT ") ? 500 : 0);
        lookUntilAllHasLapsed();
        assertThat(state().lock).isNotNull();

        world.kube.whenFailing(request -> 0);
        look(Duration.ofMinutes(1));
        assertThat(state().lock).isNull();
    }

    /** The watch hears of it, and goes on. */
    @Test
    void states_that_cannot_be_listed_end_the_look() {
        world.kube.whenFailing(request -> request.endsWith("/stackstates") ? 503 : 0);

        assertThatThrownBy(() -> look(Duration.ZERO)).isInstanceOf(KubernetesClientException.class);
    }
}
