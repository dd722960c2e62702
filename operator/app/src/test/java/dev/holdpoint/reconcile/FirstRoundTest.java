package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs of a round before are removed when the next begins; whoever asks for the first time waits for no such look. */
class FirstRoundTest {
    @Test
    void before_the_first_round_nothing_is_looked_for(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(folder)) {
            ShopAtWork shop = new ShopAtWork(world);
            world.change(Phase.Pending);
            shop.control();
            assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Planning);
            assertThat(world.runs.discarded).isEmpty();
        }
    }

    @Test
    void runs_of_the_round_before_are_removed(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(folder)) {
            ShopAtWork shop = new ShopAtWork(world);
            shop.publish();
            world.git.atServer("update-ref", "-d", "refs/heads/holdpoint/agents/more-memory");
            shop.control();
            assertThat(shop.change().getStatus().round).isEqualTo(2);
            assertThat(world.runs.discarded).contains(ShopWorld.UID);
        }
    }
}
