package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.runs.RunApiDependencies;
import dev.holdpoint.reconcile.runs.RunReports;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A render pod is started beside its plan pod and asks before there is a plan. */
@Tag("slow")
@Tag("release")
class EarlyRenderTest {
    private static final RunApi.RunPod RENDER =
            new RunApi.RunPod(RunKind.RENDER, "a-namespace", "a-pod", "a-pod-uid", "a-job", ShopWorld.UID, 1);

    private static final RunApi.RunPod PLAN =
            new RunApi.RunPod(RunKind.PLAN, "a-namespace", "a-pod", "a-pod-uid", "plan-1", ShopWorld.UID, 1);

    @TempDir
    private Path folder;

    private ShopWorld world;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private RunApi desk() {
        return new ControllerRunApi(
                world.ports(),
                world.changes(),
                world.branches(),
                world.shop.key("ada"),
                new RunApiDependencies(new RenderCache(), new RunReports(), change -> {}),
                new Arrivals(Duration.ofMillis(50)));
    }

    @Test
    void while_the_plan_is_made_it_is_told_to_ask_again() {
        world.change(Phase.Planning);
        assertThatThrownBy(() -> desk().assignment(RENDER)).isInstanceOf(NotYet.class);
    }

    @Test
    void when_there_will_be_no_plan_it_is_told_that_there_is_nothing_to_do() {
        world.change(Phase.Refused);
        assertThat(desk().assignment(RENDER)).isEmpty();
    }

    @Test
    void a_change_that_nobody_knows_gives_it_nothing_to_wait_for() {
        assertThat(desk().assignment(RENDER)).isEmpty();
    }

    /** Its pod works under the account that the settings named when it was started. */
    @Test
    void a_run_of_other_settings_than_those_in_force_gets_nothing() {
        InfrastructureChange change = world.change(Phase.Planning);
        world.branch(change);
        started(world.context(change).settings().digest());
        assertThat(desk().assignment(PLAN)).isPresent();

        started(Sha256.of(new byte[0]));
        assertThat(desk().assignment(PLAN)).isEmpty();
    }

    /** The state holds what is in nobody's files yet: the plan would destroy it. */
    @Test
    void a_plan_run_has_nothing_to_do_while_another_order_is_not_merged() {
        InfrastructureChange change = world.change(Phase.Planning);
        world.branch(change);
        world.state(status -> status.unmerged = 4L);
        assertThat(desk().assignment(PLAN)).isEmpty();

        world.state(status -> status.unmerged = null);
        assertThat(desk().assignment(PLAN)).isPresent();
    }

    private void started(Sha256 settings) {
        world.runs.sights.clear();
        world.runs.start(new RunRequest(
                RunKind.PLAN,
                RunRoles.OPERATOR,
                new ChangeRef(),
                Shop.STACK,
                new StackSpec(),
                settings,
                1,
                1,
                Optional.empty(),
                Optional.empty()));
    }
}
