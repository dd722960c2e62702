package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.testing.Processes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The world goes on while a plan is made. What comes of it is said of nothing else: beside newer files or a newer state an
 * honest plan looks forged, and would be recorded as an attack.
 */
class OvertakenPlanTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void begin() {
        world = new ShopWorld(folder);
        shop = new ShopAtWork(world);
        shop.beginPlan();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void isPlannedAnew() {
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Planning);
        assertThat(shop.change().getStatus().round).isEqualTo(2);
        assertThat(world.runs.started.getLast().round()).isEqualTo(2);
    }

    @Test
    void files_that_changed_on_the_base_are_planned_anew() {
        Processes.must(world.clone, "sh", "-c", "echo '# merged meanwhile' >>shop/main.tf");
        world.commit("ben", "Another change");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
        shop.control();

        isPlannedAnew();
        assertThat(shop.endPlan()).isEqualTo(Receipt.UNWANTED);
    }

    @Test
    void so_is_a_state_that_another_order_moved() {
        assertThat(shop.endPlan()).isEqualTo(Receipt.STORED);
        world.state(status -> {
            status.lineage = "a-lineage";
            status.current = new StateVersion();
            status.current.lineage = "a-lineage";
            status.current.serial = 1L;
            status.current.digest = Sha256.of(new byte[0]).hex();
            status.current.size = 0L;
            status.current.secrets = List.of();
        });
        shop.control();

        isPlannedAnew();
    }
}
