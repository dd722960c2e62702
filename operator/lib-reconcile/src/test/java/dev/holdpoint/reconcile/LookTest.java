package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.testing.Shop;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a role can and cannot do on cached facts. */
@Tag("slow")
class LookTest {
    private ShopWorld world;
    private RoleLookups lookups;
    private Changes changes;
    private StatusWriter writer;
    private InfrastructureChange stored;
    private int freshSteps;
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start(@TempDir Path folder) {
        world = new ShopWorld(folder);
        Lister lister = Lister.uncached(world.kube.client());
        RoleDependencies parts = new RoleDependencies(
                        world.kube.client(),
                        world.ports(),
                        OperatorSignatures::good,
                        Duration.ofMinutes(1),
                        Runnable::run,
                        Forges.NONE,
                        lister)
                .withInformers(lister, world.runs);
        lookups = parts.lookups();
        changes = parts.newChanges();
        writer = new StatusWriter(world.kube.client(), ShopWorld.CLOCK, (before, after) -> {}, changes);
        writer.report(world.change(Phase.Planning), Actor.HOLDPOINT, "planning", status -> {});
        stored = stored();
        world.kube.writes();
        world.kube.whenAsked(requests::add);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private InfrastructureChange stored() {
        return world.changes().find("agents", "more-memory").orElseThrow();
    }

    private ChangeReconciler reconciler(Function<InfrastructureChange, Look> look, Supplier<Duration> step) {
        return new ChangeReconciler(
                new Role() {
                    @Override
                    public String name() {
                        return "a-role";
                    }

                    @Override
                    public Look look(InfrastructureChange change) {
                        return look.apply(change);
                    }

                    @Override
                    public Duration reconcile(InfrastructureChange change) {
                        freshSteps++;
                        return step.get();
                    }

                    @Override
                    public void trouble(InfrastructureChange change, String why, boolean administrator) {}
                },
                changes);
    }

    private void step(Function<InfrastructureChange, Look> look) {
        reconciler(look, () -> RequeueIntervals.IDLE).step(PrunedItemStore.of(stored));
    }

    private void say(Actor next, String message, Consumer<ChangeStatus> edit) {
        step(change ->
                writer.waits(change, new Hold(message, next, WaitReason.of(next)), edit, RequeueIntervals.RUNNING));
    }

    @Test
    void a_wait_with_a_current_status_sends_no_request() {
        say(Actor.HOLDPOINT, "planning", status -> {});

        assertThat(requests).isEmpty();
        assertThat(freshSteps).isZero();
    }

    @Test
    void progress_is_reworded_with_one_write() {
        say(Actor.HOLDPOINT, "rendering", status -> {});

        assertThat(requests).singleElement().asString().startsWith("PUT ");
        assertThat(stored().getStatus().message).isEqualTo("rendering");
    }

    @Test
    void a_new_phase_and_a_call_for_a_person_are_left_to_a_fresh_read() {
        say(Actor.HOLDPOINT, "planning", status -> status.phase = Phase.AwaitingApproval);
        say(Actor.PLATFORM, "no node", status -> {});

        assertThat(world.kube.writes()).isEmpty();
        assertThat(freshSteps).isEqualTo(2);
    }

    @Test
    void a_bug_in_a_look_is_logged_as_an_error_and_an_outage_is_not() {
        assertThat(logOfFailedLook(new Unavailable("Git does not answer"))).doesNotContain("ERROR");
        assertThat(logOfFailedLook(new IllegalStateException("a planted bug")))
                .contains("ERROR", "agents/more-memory", "a planted bug");
        assertThat(freshSteps).isEqualTo(2);
    }

    private String logOfFailedLook(RuntimeException failure) {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            step(change -> {
                throw failure;
            });
        } finally {
            System.setErr(before);
        }
        return log.toString(StandardCharsets.UTF_8);
    }

    @Test
    void a_look_knows_the_grants_that_steps_wrote_without_a_request() {
        lookups.fresh().grants().write(new Grants.Grant(ShopWorld.UID, Shop.STACK, 1, Sha256.of(new byte[0])));
        requests.clear();
        assertThat(lookups.cached().grants().any(ShopWorld.UID)).isTrue();
        assertThat(requests).isEmpty();

        lookups.fresh().grants().drop(ShopWorld.UID);
        assertThat(lookups.cached().grants().any(ShopWorld.UID)).isFalse();
    }

    @Test
    void a_change_is_over_only_after_a_fresh_read() {
        ChangeReconciler reconciler = reconciler(any -> Look.waits(RequeueIntervals.OVER), () -> RequeueIntervals.OVER);

        reconciler.step(stored);
        reconciler.step(stored);

        assertThat(freshSteps).isOne();
    }

    @Test
    void each_step_of_a_reconcile_reads_the_settings_again() {
        ChangeReconciler reconciler = reconciler(any -> Look.AFRESH, () -> {
            Ports ports = lookups.fresh();
            ports.settings().stack(Shop.STACK);
            ports.settings().stack(Shop.STACK);
            return freshSteps < 3 ? RequeueIntervals.AT_ONCE : RequeueIntervals.IDLE;
        });

        reconciler.reconcile(stored, null);

        assertThat(requests)
                .filteredOn(it -> it.contains("/infrastructurestacks/"))
                .hasSize(3);
    }

    @Test
    void only_a_look_finds_another_change_without_a_request() {
        changes.useIndex(() -> Stream.of(PrunedItemStore.of(stored)));
        step(change -> Look.waits(lookups.cached()
                .changes(changes)
                .find("agents", "more-memory")
                .map(any -> RequeueIntervals.IDLE)
                .orElseThrow()));
        assertThat(requests).isEmpty();
        assertThat(freshSteps).isZero();

        lookups.fresh().changes(changes).find("agents", "more-memory");
        assertThat(requests).hasSize(1);
    }

    @Test
    void a_newer_outline_replaces_the_copy() {
        stored.getSpec().title = "Another";
        stored = world.kube.client().resource(stored).update();
        List<String> titles = new ArrayList<>();

        step(change -> {
            titles.add(change.getSpec().title);
            return Look.waits(RequeueIntervals.IDLE);
        });

        assertThat(titles).containsExactly("Another");
    }

    @Test
    void each_fresh_reconcile_reads_a_settings_object_once() {
        ChangeReconciler reconciler = reconciler(any -> Look.AFRESH, () -> {
            new ChangeContextLoader(lookups.fresh()).of(stored);
            return RequeueIntervals.IDLE;
        });

        reconciler.step(stored);
        reconciler.step(stored);

        assertThat(requests)
                .filteredOn(it -> it.endsWith("/infrastructurestacks/" + Shop.STACK))
                .hasSize(2);
    }
}
