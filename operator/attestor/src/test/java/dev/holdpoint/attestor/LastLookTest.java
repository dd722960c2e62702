package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.ShopWorld;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Until when the attestor looks at a change that has ended. */
class LastLookTest {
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

    private Duration again(ApplyRun apply, boolean recorded) {
        AttestSnapshot snapshot =
                new AttestSnapshot.Ended(FlowPhase.FAILED, 1, Optional.of(ORDER), false, apply, recorded, true, false);
        AttestorObservation seen = new AttestorObservation.WithoutPlan(snapshot, world.context(change));
        return RequeueDelay.after(seen, new AttestStep.Wait(), Outcome.DONE);
    }

    private static List<ApplyRun> past() {
        return List.of(
                new ApplyRun.NotStarted(),
                new ApplyRun.Leaving("pod", Instant.MAX, Optional.empty()),
                new ApplyRun.Gone("pod", ApplyRun.Gone.Claim.ENDED));
    }

    /** A run writes its end, then gives the lock back; one that dies in between leaves that to the attestor. */
    @Test
    void it_looks_until_the_stack_waits_no_more() {
        world.state(status -> {
            status.lock = new LockStatus();
            status.lock.change = "agents/more-memory";
        });
        assertThat(past()).allSatisfy(apply -> assertThat(again(apply, true)).isEqualTo(RequeueIntervals.QUEUED));
        world.state(status -> status.unmerged = ORDER);
        assertThat(past()).allSatisfy(apply -> assertThat(again(apply, true)).isEqualTo(RequeueIntervals.QUEUED));
        world.state(status -> status.lastOrder = ORDER);
        assertThat(past()).allSatisfy(apply -> assertThat(again(apply, true)).isEqualTo(RequeueIntervals.OVER));
        assertThat(past()).allSatisfy(apply -> assertThat(again(apply, false)).isEqualTo(RequeueIntervals.QUEUED));
    }

    /** Its token lives as long as its pod. */
    @Test
    void it_looks_while_a_pod_is_about() {
        assertThat(List.of(
                        new ApplyRun.Starting("pod", "", Instant.MAX),
                        new ApplyRun.Stuck("pod", ""),
                        new ApplyRun.Started("pod", Optional.empty()),
                        new ApplyRun.Idle("pod", Instant.EPOCH),
                        new ApplyRun.Overdue("pod", Instant.EPOCH, 1),
                        new ApplyRun.Finished("pod")))
                .allSatisfy(apply -> assertThat(again(apply, true)).isEqualTo(RequeueIntervals.QUEUED));
    }
}
