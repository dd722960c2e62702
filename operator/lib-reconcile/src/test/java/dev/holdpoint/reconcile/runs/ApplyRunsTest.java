package dev.holdpoint.reconcile.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.RequeueState;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.ApplyRun.Gone.Claim;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.MovingClock;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a run is gone, and what it had claimed, is said by the lock, the last order and the ledger; by nothing else. */
@Tag("slow")
class ApplyRunsTest {
    private static final long ORDER = 7;
    private static final String POD = "a-pod";

    @TempDir
    private Path folder;

    private final MovingClock clock = new MovingClock();

    /** What the machine says the date is. */
    private final MovingClock date = new MovingClock();

    private ShopWorld world;
    private InfrastructureChange change;
    private ApplyRuns runs;

    /** Its order is numbered, and its pod is named in the ledger; the pod does not exist any more. */
    @BeforeEach
    void intended() {
        world = new ShopWorld(folder);
        world.git.append(
                world.shop.vote("ada", "approve", 1),
                world.shop.approved(1, ORDER, "ada"),
                new PodIntended(new PlanApproved.Place(Shop.STACK, ORDER), POD));
        world.runs.sights.put(RunKind.APPLY, endedJob());
        change = world.change(Phase.Approved);
        change.getStatus().plan = new PlanStatus();
        change.getStatus().plan.digest = world.shop.template(1).pins().plan().hex();
        runs = new ApplyRuns(date, clock);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private static Runs.Observation endedJob() {
        return new Runs.Observation(
                "job",
                1,
                Optional.of(POD),
                Optional.of("failed"),
                Shop.NOW,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of("job"));
    }

    private ApplyRun now() {
        return runs.of(world.context(change), FlowPhase.APPROVED, 1);
    }

    /** What is known when every credential of its pod has lapsed. */
    private ApplyRun later() {
        assertThat(now()).isInstanceOf(ApplyRun.Leaving.class);
        clock.pass(Duration.ofDays(1));
        return now();
    }

    @Test
    void a_pod_that_is_seen_no_more_is_gone_only_when_its_token_has_lapsed() {
        assertThat(now()).isEqualTo(new ApplyRun.Leaving(POD, Shop.NOW.plusSeconds(41), Optional.empty()));
        clock.showSeconds(40);
        assertThat(now()).isInstanceOf(ApplyRun.Leaving.class);
        clock.showSeconds(41);
        assertThat(now()).isEqualTo(new ApplyRun.Gone(POD, Claim.NONE));
    }

    /** Its credentials live on, whatever the machine believes; a lock that is freed too early is held twice. */
    @Test
    void a_date_that_jumps_ahead_makes_no_pod_gone() {
        now();
        date.pass(Duration.ofDays(1));
        assertThat(now()).isInstanceOf(ApplyRun.Leaving.class);
    }

    @Test
    void a_pod_that_comes_back_into_sight_is_waited_for_from_the_beginning() {
        now();
        clock.showSeconds(40);
        world.runs.pods.add(POD);
        assertThat(now()).isEqualTo(new ApplyRun.Finished(POD));
        world.runs.pods.clear();
        assertThat(now()).isEqualTo(new ApplyRun.Leaving(POD, Shop.NOW.plusSeconds(81), Optional.empty()));
    }

    @Test
    void an_order_above_the_last_one_that_was_claimed_was_never_claimed() {
        world.state(status -> status.lastOrder = ORDER - 1);

        assertThat(later()).isEqualTo(new ApplyRun.Gone(POD, Claim.NONE));
    }

    /** Called "never claimed", it would be asked for again, and everything would be made a second time. */
    @Test
    void of_an_order_whose_job_is_not_there_any_more_nobody_knows_whether_it_was_claimed() {
        world.runs.sights.clear();

        assertThat(later()).isEqualTo(new ApplyRun.Gone(POD, Claim.FORGOTTEN));
    }

    @Test
    void a_pod_that_the_ledger_names_is_not_replaced_whatever_the_status_says() {
        world.runs.pods.add(POD);
        world.runs.sights.put(RunKind.APPLY, endedJob().startedHere(List.of()));

        for (RequeueState state : Arrays.asList(null, RequeueState.Requested, RequeueState.Confirmed)) {
            change.getStatus().requeue = state;
            assertThat(runs.ofOwn(world.context(change), FlowPhase.APPROVED, 1)).isEqualTo(new ApplyRun.Finished(POD));
        }
    }

    @Test
    void an_order_that_was_claimed_stays_claimed_though_its_lock_was_freed() {
        world.state(status -> status.lastOrder = ORDER);

        assertThat(later()).isEqualTo(new ApplyRun.Gone(POD, Claim.ENDED));
    }

    @Test
    void a_lock_that_is_held_for_it_is_a_claim() {
        world.state(status -> {
            status.lastOrder = ORDER;
            status.lock = new LockStatus();
            status.lock.holder = POD;
            status.lock.order = ORDER;
            status.lock.fence = 1L;
            status.lock.change = "agents/more-memory";
        });

        assertThat(later()).isEqualTo(new ApplyRun.Gone(POD, Claim.HELD));
    }

    @Test
    void an_order_that_the_ledger_does_not_know_counts_as_claimed() {
        change.getStatus().plan.digest = "0".repeat(64);
        world.state(status -> status.lastOrder = 1L);

        assertThat(later()).isEqualTo(new ApplyRun.Gone(POD, Claim.ENDED));
    }
}
