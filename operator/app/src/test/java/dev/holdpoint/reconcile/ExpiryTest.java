package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What nobody decides in time ends by itself, with both roles at work on real Git; the shortest time is an hour. */
@Tag("slow")
class ExpiryTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void published() {
        world = new ShopWorld(folder);
        shop = new ShopAtWork(world);
        shop.publish();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ShopAtWork at(Instant when) {
        return new ShopAtWork(world, when);
    }

    private Instant expires() {
        return Instant.parse(shop.change().getStatus().plan.expires);
    }

    private String branch() {
        return world.git.atServer("for-each-ref", "refs/heads/holdpoint");
    }

    @Test
    void until_its_last_second_a_round_waits_for_people() {
        at(expires().minusSeconds(1)).control();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.AwaitingApproval);
    }

    @Test
    void then_it_ends_is_recorded_and_cleaned_up_and_a_late_vote_moves_nothing() {
        ShopAtWork later = at(expires());
        later.control();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Expired);
        assertThat(branch()).isNotBlank();
        shop.vote("ada", 1, "approve");

        ShopAtWork muchLater = at(expires().plus(Duration.ofMinutes(1)));
        muchLater.attest();
        muchLater.control();

        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Expired);
        assertThat(shop.change().getStatus().approval).isNull();
        assertThat(shop.change().getStatus().message).isEqualTo("expired: it was not approved and applied in time");
        assertThat(branch()).isBlank();
    }
}
