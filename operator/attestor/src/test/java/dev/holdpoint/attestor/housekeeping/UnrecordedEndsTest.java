package dev.holdpoint.attestor.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnrecordedEndsTest {
    @Test
    void a_skipped_change_is_woken_until_the_ledger_has_its_end_and_while_it_holds_the_lock(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(folder)) {
            InfrastructureChange change = world.change(Phase.Withdrawn);
            List<InfrastructureChange> woken = new ArrayList<>();
            Runnable task = new UnrecordedEnds(
                    Lister.uncached(world.kube.client()),
                    world.ports().ledgers(),
                    world.ports().steady(),
                    () -> List.of(change),
                    woken::add);

            task.run();
            assertThat(woken).containsExactly(change);

            world.git.append(ShopWorld.withdrawn(ShopWorld.UID));
            world.now = world.now.plus(Duration.ofHours(1));
            task.run();
            assertThat(woken).hasSize(1);

            assertThat(world.ports()
                            .stateStore()
                            .claim(
                                    world.ports().stateStore().find(Shop.STACK).orElseThrow(),
                                    new StateStore.Claim("a-pod", 1, "agents/more-memory")))
                    .isPresent();
            world.now = world.now.plus(Duration.ofHours(1));
            task.run();
            assertThat(woken).hasSize(2);
        }
    }
}
