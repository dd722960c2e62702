package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.flow.CommonFacts;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.DraftState;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.QueueTurn;
import dev.holdpoint.core.flow.Step;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wait that takes a change out of the plan queue cannot be undone, so it needs fresh facts. */
@Tag("slow")
class PlanTurnsTest {
    private static final ControllerSnapshot SEEN = new ControllerSnapshot.Arrived(
            new CommonFacts(
                    FlowPhase.PENDING,
                    1,
                    Requested.PROPOSAL,
                    false,
                    DraftState.NONE,
                    StackMode.ENFORCE,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    false),
            new QueueTurn.Outside());

    @TempDir
    private Path folder;

    private ShopWorld world;
    private InfrastructureChange change;
    private PlanTurns turns;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
        change = world.change(Phase.Pending);
        turns = new PlanTurns(1, world.changes(), (namespace, name) -> {}, Clock.fixed(Shop.NOW, ZoneOffset.UTC));
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void take(Step step) {
        turns.stepped(change, SEEN, step, Outcome.DONE);
    }

    @Test
    void only_a_wait_that_gives_up_the_turn_costs_it() {
        take(new Step.JoinQueue());

        assertThat(turns.costsPlace(change, SEEN, new Step.AwaitTurn())).isFalse();
        assertThat(turns.costsPlace(change, SEEN, new Step.AwaitPermission())).isTrue();
        assertThat(turns.turn(change, true)).as("asking moves nothing").isEqualTo(new QueueTurn.Granted());
    }

    @Test
    void a_change_that_has_left_the_queue_waits_at_no_cost() {
        take(new Step.JoinQueue());
        take(new Step.AwaitPermission());

        assertThat(turns.turn(change, true)).isEqualTo(new QueueTurn.Outside());
        assertThat(turns.costsPlace(change, SEEN, new Step.AwaitPermission())).isFalse();
    }
}
