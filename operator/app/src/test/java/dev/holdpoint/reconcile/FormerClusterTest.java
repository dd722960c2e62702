package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RecoverySpec;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.settings.RosterFloor;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real attestor and apply gate of a cluster whose repository another cluster has taken over. */
@Tag("slow")
class FormerClusterTest {

    private static final String WHY = "another cluster has taken over";

    @TempDir
    private Path folder;

    private static History takeOver(ShopWorld world) {
        ChangeRepository next = world.shop.repository(2, "attestor2");
        next.getSpec().recovery = new RecoverySpec();
        next.getSpec().recovery.stacks = List.of();
        return world.git.append(world.shop.settings(next, "ada", "ben"));
    }

    @Test
    void its_apply_pod_does_not_start_an_order_that_it_already_has() {
        try (ShopWorld world = new ShopWorld(folder)) {
            ShopAtWork work = new ShopAtWork(world);
            work.approve();
            work.name(ShopAtWork.POD);
            RunApi.Assignment assignment = work.assignment();

            takeOver(world);

            assertThat(work.open(assignment))
                    .isInstanceOfSatisfying(
                            ApplyGate.Opening.Stop.class,
                            stop -> assertThat(stop.why()).contains(WHY));
            assertThat(work.state().lastOrder()).isZero();
        }
    }

    @Test
    void its_attestor_records_neither_approvals_nor_settings() {
        try (ShopWorld world = new ShopWorld(folder)) {
            Shop shop = world.shop;
            ShopAtWork work = new ShopAtWork(world);
            work.publish();
            work.vote("ada", 1, "approve");
            History history = takeOver(world);

            work.attest();

            assertThat(world.git.append().head()).isEqualTo(history.head());
            assertThat(work.change().getStatus().phase).isNotEqualTo(Phase.Approved);
            assertThatThrownBy(() -> new PendingSettings(new CanonicalSettings(), shop.root())
                            .due(
                                    shop.signed(shop.roster(1), "ada", "ben"),
                                    world.repository(),
                                    List.of(shop.signed(shop.policy(2), "ada", "ben")),
                                    RosterFloor.NONE,
                                    history))
                    .hasMessageContaining(WHY);
        }
    }
}
