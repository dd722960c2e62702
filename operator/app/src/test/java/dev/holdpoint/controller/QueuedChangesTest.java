package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.Withdrawal;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.PlanQueue;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.BusyShop;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.StatusWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real operator with one plan at a time. No timer fires unless a test moves the clock, so every turn comes by a wake. */
@Tag("slow")
@Tag("release")
class QueuedChangesTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private BusyShop roles;
    private Runnable afterStep = () -> {};

    @BeforeEach
    void start() {
        world = new ShopWorld(folder);
        roles = new BusyShop(world, world.ports().clock(), () -> afterStep.run());
        roles.start(Forges.NONE, Forges.NONE, 1);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void propose(String... names) {
        for (String name : names) {
            world.now = world.now.plusMillis(10);
            roles.propose(name);
        }
    }

    private List<String> planning() {
        return roles.names().stream()
                .filter(name -> roles.status(name).queue != null && roles.status(name).queue.startedAt != null)
                .toList();
    }

    @Test
    void waiting_changes_read_no_settings_push_nothing_and_keep_their_order_over_a_restart() {
        propose("a");
        List<String> requests = new ArrayList<>();
        world.kube.whenAsked(requests::add);
        propose("c", "b");

        assertThat(requests)
                .isNotEmpty()
                .allMatch(it -> it.contains("/infrastructurechanges") || it.contains("/events"));
        assertThat(world.git.atServer("branch", "--list", "holdpoint/*").strip())
                .isEqualTo("holdpoint/agents/a");
        assertThat(roles.status("b").message).isEqualTo("waiting in the plan queue at position 2");

        roles.start(Forges.NONE, Forges.NONE, 1);
        roles.runOperator();
        assertThat(planning()).containsExactly("a");

        roles.plan("a");
        assertThat(roles.status("a").queue).isNull();
        assertThat(planning()).containsExactly("c");
        assertThat(roles.status("c").phase).isEqualTo(Phase.Planning);
        assertThat(roles.status("b").queue.position).isEqualTo(1);
    }

    @Test
    void a_deleted_a_withdrawn_and_a_stuck_change_each_pass_their_turn_on() {
        propose("deleted", "withdrawn", "stuck", "last");

        roles.delete("deleted");
        roles.controller().tendPlanQueue();
        roles.runOperator();
        assertThat(planning()).containsExactly("withdrawn");

        InfrastructureChange change =
                world.changes().find("agents", "withdrawn").orElseThrow();
        change.getSpec().withdrawal = new Withdrawal();
        change.getSpec().withdrawal.reason = "not needed";
        world.kube.client().resource(change).update();
        roles.wake("withdrawn");
        roles.runOperator();
        assertThat(planning()).containsExactly("stuck");

        world.now = world.now.plus(PlanQueue.LONGEST_TURN);
        roles.controller().tendPlanQueue();
        roles.runOperator();
        assertThat(planning()).containsExactly("stuck", "last");
    }

    @Test
    void after_an_apply_the_approved_change_is_planned_first_whichever_is_woken_first() {
        roles.open("unreviewed");
        roles.open("approved");
        InfrastructureChange approved =
                world.changes().find("agents", "approved").orElseThrow();
        approved.getStatus().approvals = "1/2";
        world.kube.client().resource(approved).updateStatus();

        world.state(status -> status.unmerged = 1L);
        roles.names().forEach(name -> world.git.atServer("branch", "-D", "holdpoint/agents/" + name));
        world.now = world.now.plusSeconds(5);
        roles.wakeAll();
        roles.runOperator();
        assertThat(roles.names())
                .allSatisfy(name ->
                        assertThat(roles.status(name).message).startsWith("planned as soon as the stack is free"));

        world.state(status -> {});
        roles.wake("unreviewed");
        roles.runOperator();

        assertThat(planning()).containsExactly("approved");
        assertThat(roles.status("unreviewed").queue.position).isEqualTo(1);
    }

    @Test
    void the_next_change_starts_while_a_review_is_published() {
        propose("a", "b", "c");
        List<List<String>> together = new ArrayList<>();
        afterStep = () -> together.add(planning());

        roles.plan("a");

        assertThat(together).contains(List.of("a", "b"));
        assertThat(planning()).containsExactly("b");
    }

    @Test
    void the_warm_pool_makes_room_for_the_attestors_render_pod() {
        roles.open("a");
        assertThat(world.runs.discarded).doesNotContain("all that stand by");
        InfrastructureChange change = world.changes().find("agents", "a").orElseThrow();
        new StatusWriter(world.kube.client(), world.ports().clock(), (before, after) -> {})
                .report(
                        change,
                        new Hold("waits for a node", Actor.HOLDPOINT, WaitReason.RENDER_POD.cause()),
                        status -> {});

        roles.wake("a");
        roles.runOperator();

        assertThat(world.runs.discarded).contains("all that stand by");
    }
}
