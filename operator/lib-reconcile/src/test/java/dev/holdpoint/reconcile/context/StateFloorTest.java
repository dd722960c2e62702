package dev.holdpoint.reconcile.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StateVersion;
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

/** The ledger remembers how far a stack's state had come; the cluster cannot be put back below it unnoticed. */
@Tag("slow")
class StateFloorTest {
    private static final long ORDER = 7;

    @TempDir
    private Path folder;

    private ShopWorld world;
    private InfrastructureChange change;

    /** Serial 8 came of order 7, and the next change is being planned. */
    @BeforeEach
    void applied() {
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

    private void recordTheEnd() {
        world.git.append(new ChangeEnded(
                ChangeEnded.End.APPLIED,
                new ChangeEnded.Subject("agents/more-memory", ShopWorld.UID, 1),
                Optional.of(new ChangeEnded.Order(
                        new PlanApproved.Place(Shop.STACK, ORDER),
                        world.shop.template(1).pins().plan())),
                Optional.of(new ChangeEnded.StateMove("l", 7, 8)),
                Optional.empty(),
                "over"));
    }

    private Optional<String> stalled() {
        return switch (new ChangeContextLoader(world.ports()).of(change)) {
            case ChangeContextLoader.Found.Set set -> Optional.empty();
            case ChangeContextLoader.Found.Missing missing -> Optional.of(missing.why());
        };
    }

    /** As a GitOps installer would make it by itself. It was the first half of the incident: plan without the state. */
    @Test
    void a_stack_whose_object_was_deleted_and_made_anew_is_not_planned() {
        recordTheEnd();
        assertThat(stalled())
                .hasValueSatisfying(why -> assertThat(why)
                        .contains("at serial 8")
                        .contains("its StackState has none")
                        .contains("restore"));
    }

    @Test
    void nor_is_one_with_an_older_state_or_one_of_another_lineage() {
        recordTheEnd();
        state("l", 7, ORDER);
        assertThat(stalled()).hasValueSatisfying(why -> assertThat(why).contains("serial 7"));
        state("another", 9, ORDER);
        assertThat(stalled()).hasValueSatisfying(why -> assertThat(why).contains("lineage another"));
    }

    @Test
    void one_that_is_as_new_or_newer_is() {
        recordTheEnd();
        state("l", 8, ORDER);
        assertThat(stalled()).isEmpty();
        state("l", 9, ORDER + 1);
        assertThat(stalled()).isEmpty();
    }

    @Test
    void where_the_ledger_knows_no_state_none_is_missed() {
        assertThat(stalled()).isEmpty();
    }
}
