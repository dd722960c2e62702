package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the ledger says that an order made of the state, by what is there and not by what its pod said. */
@Tag("slow")
class RecordedStateTest {
    private static final long ORDER = 7;

    @TempDir
    private Path folder;

    private ShopWorld world;
    private InfrastructureChange change;

    @BeforeEach
    void ordered() {
        world = new ShopWorld(folder);
        world.git.append(
                world.shop.vote("ada", "approve", 1),
                world.shop.approved(1, ORDER, "ada"),
                new PodIntended(new PlanApproved.Place(Shop.STACK, ORDER), "a-pod"));
        change = world.change(Phase.Applied);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void state(String lineage, long serial, long lastOrder) {
        world.state(status -> {
            status.lastOrder = lastOrder;
            status.current = new StateVersion();
            status.current.lineage = lineage;
            status.current.serial = serial;
        });
    }

    private Optional<ChangeEnded.StateMove> recorded(Long said) {
        ChangeStatus status = change.getStatus();
        status.plan = new PlanStatus();
        status.plan.digest = world.shop.template(1).pins().plan().hex();
        status.outcome = new OutcomeStatus();
        status.outcome.serialAfter = said;
        status.outcome.message = "over";
        return EndEntries.fact(world.context(change), snapshot()).state();
    }

    private static AttestSnapshot.Ended snapshot() {
        return new AttestSnapshot.Ended(
                FlowPhase.APPLIED, 1, Optional.of(ORDER), false, new ApplyRun.NotStarted(), false, false, false);
    }

    /** A pod that boasts of a serial that is not there would keep its stack from ever going on. */
    @Test
    void no_more_is_recorded_than_is_there() {
        state("l", 8, ORDER);
        assertThat(recorded(8L))
                .hasValueSatisfying(move -> assertThat(move.serialAfter()).isEqualTo(8));
        assertThat(recorded(1_000L))
                .hasValueSatisfying(move -> assertThat(move.serialAfter()).isEqualTo(8));
    }

    @Test
    void what_a_vanished_run_left_is_recorded_unless_another_has_begun_since() {
        state("l", 9, ORDER);
        assertThat(recorded(null))
                .hasValueSatisfying(move -> assertThat(move.serialAfter()).isEqualTo(9));
        state("l", 9, ORDER + 1);
        assertThat(recorded(null)).isEmpty();
    }

    @Test
    void an_order_that_was_never_claimed_moved_nothing() {
        state("l", 9, ORDER - 1);
        assertThat(recorded(null)).isEmpty();
    }
}
