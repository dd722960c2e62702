package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.GitSource;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.QueuePosition;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.Step;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import dev.holdpoint.reconcile.runs.RunReports;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the controller sees of the runs of others while its plan is made. */
class PlanningChangeTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private InfrastructureChange change;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
        change = world.change(Phase.Planning);
        world.runs.others.put(
                RunKind.RENDER,
                IntStream.range(0, 9)
                        .mapToObj(other -> new Runs.UnderWay("uid-" + other, Shop.NOW))
                        .toList());
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ControllerSnapshot.Planning seen() {
        ControllerDependencies parts = new ControllerDependencies(
                world.branches(),
                new RejectedPushes(world.branches()),
                new TakeInPullRequests(Forges.NONE),
                new RoundReader(world.ports(), new RenderCache()),
                new RunReports(),
                new StackQueue(world.changes(), world.ports().clock(), 3),
                new Successions(new Changes(world.kube.client()), (namespace, name) -> {}),
                new PlanTurns(
                        1,
                        world.changes(),
                        (namespace, name) -> {},
                        world.ports().clock()),
                world.shop.key("ada"));
        return (ControllerSnapshot.Planning) new ControllerObserver(
                        new ApplyRuns(world.ports().clock(), world.ports().steady()),
                        parts,
                        new Changes(world.kube.client()),
                        (context, commit) -> ChangeSplitter.Observation.NONE)
                .observe(change, world.ports())
                .snapshot();
    }

    private void plan(Optional<Runs.Unstarted> unplaced) {
        world.runs.sights.put(
                RunKind.PLAN,
                new Runs.Observation(
                        "plan",
                        1,
                        Optional.empty(),
                        Optional.empty(),
                        Shop.NOW,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        unplaced,
                        List.of("plan")));
    }

    @Test
    void a_plan_pod_without_a_node_is_queued_and_not_polled() {
        plan(Optional.of(new Runs.Unstarted("")));
        ControllerSnapshot.Planning seen = seen();
        assertThat(seen.runs().plan()).isEqualTo(new Run.Queued(1, Shop.NOW, ""));
        assertThat(ControllerRole.again(seen, new Step.Wait(), Outcome.DONE)).isEqualTo(RequeueIntervals.RUNNING);
    }

    @Test
    void render_pods_of_others_are_counted_before_one_is_started_beside_a_plan() {
        plan(Optional.empty());
        assertThat(seen().runs().rendersBefore().get()).isEqualTo(9);
    }

    @Test
    void edits_can_be_other_ones_only_where_a_branch_is_named() {
        assertThat(seen().change().requested()).as("inline").isEqualTo(Requested.PROPOSAL);

        GitSource pushed = new GitSource();
        change.getSpec().source.files = null;
        change.getSpec().source.git = pushed;
        pushed.ref = "refs/heads/agents/more";
        assertThat(seen().change().requested()).as("a branch").isEqualTo(Requested.BRANCH);

        pushed.commit = "1".repeat(40);
        assertThat(seen().change().requested()).as("one commit of it").isEqualTo(Requested.PROPOSAL);
    }

    @Test
    void an_import_or_a_restore_is_repeated_with_its_own_command() {
        StateSource source = new StateSource();
        change.getSpec().source.files = null;
        change.getSpec().source.state = source;
        assertThat(seen().change().requested().planAgain()).isEqualTo("run `holdpoint state import` again");

        source.restore = new RestoreSource();
        assertThat(seen().change().requested().revise()).isEqualTo("run `holdpoint state restore` again");
    }

    @Test
    void an_order_at_work_is_seen_before_a_plan_is_started() {
        world.state(status -> status.unmerged = 4L);
        assertThat(seen().stackQueue())
                .isEqualTo(new QueuePosition.Busy(
                        "order 4 is applied and not merged yet", WaitReason.OTHER_CHANGE.cause()));
    }
}
