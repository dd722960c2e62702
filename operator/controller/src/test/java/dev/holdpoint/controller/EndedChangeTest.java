package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.Step;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import dev.holdpoint.reconcile.runs.RunReports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the controller sees of an applied change, on which it merges, lets the object go and cleans up; and until when
 * it looks at an ended one.
 */
@Tag("slow")
class EndedChangeTest {
    private static final long ORDER = 7;

    @TempDir
    private Path folder;

    private ShopWorld world;
    private InfrastructureChange change;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
        change = world.change(Phase.Applied);
        change.getStatus().approval = new ApprovalStatus();
        change.getStatus().approval.order = ORDER;
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ControllerSnapshot.Ended seen() {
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
        return (ControllerSnapshot.Ended) new ControllerObserver(
                        new ApplyRuns(world.ports().clock(), world.ports().steady()),
                        parts,
                        new Changes(world.kube.client()),
                        (context, commit) -> ChangeSplitter.Observation.NONE)
                .observe(change, world.ports())
                .snapshot();
    }

    private void recorded() {
        world.git.append(new ChangeEnded(
                ChangeEnded.End.EXPIRED,
                new ChangeEnded.Subject("agents/more-memory", ShopWorld.UID, 1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "over"));
    }

    @Test
    void what_is_neither_on_the_base_nor_in_the_ledger_is_still_to_be_merged() {
        assertThat(seen().merged()).isFalse();
        assertThat(seen().recorded()).isFalse();
    }

    /** Nothing of it is on the base any more: a later change took it back, and the operator must not push it again. */
    @Test
    void a_merge_that_is_in_the_ledger_is_not_made_again_whatever_the_base_holds_now() {
        recorded();
        assertThat(seen().merged()).isTrue();
    }

    @Test
    void it_is_over_only_when_its_stack_has_neither_its_order_unmerged_nor_its_lock() {
        recorded();
        assertThat(seen().recorded()).isTrue();
        world.state(status -> status.unmerged = ORDER);
        assertThat(seen().recorded()).isFalse();
        world.state(status -> {
            status.lock = new LockStatus();
            status.lock.change = "agents/more-memory";
        });
        assertThat(seen().recorded()).isFalse();
        world.state(status -> {
            status.unmerged = ORDER + 1;
            status.lock = new LockStatus();
            status.lock.change = "agents/another";
        });
        assertThat(seen().recorded()).isTrue();
    }

    /** A change that was refused before it had a branch has nothing to clean up; what moves elsewhere still concerns it. */
    @Test
    void what_never_had_a_branch_is_not_over_before_its_end_is_recorded() {
        change.getStatus().phase = Phase.Withdrawn;
        change.getStatus().approval = null;
        assertThat(seen().cleaned()).isTrue();
        assertThat(again()).isEqualTo(RequeueIntervals.IDLE);
        recorded();
        assertThat(again()).isEqualTo(RequeueIntervals.OVER);
    }

    private Duration again() {
        return ControllerRole.again(seen(), new Step.Wait(), Outcome.DONE);
    }
}
