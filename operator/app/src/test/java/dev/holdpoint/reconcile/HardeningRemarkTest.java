package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.canary.CanaryMessages;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.api.Phase;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class HardeningRemarkTest {
    @Test
    void the_review_shows_audit_and_a_later_switch_does_not_void_it(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(new GitShop(folder))) {
            ShopAtWork roles = new ShopAtWork(world);
            world.says(new CanaryMessages(List.of(), Optional.empty(), Shop.RELEASE, Hardening.Audit));
            roles.publish();
            assertThat(new BaseBranchShop(world, roles).review()).contains("hardening is in `Audit`");

            world.says(new CanaryMessages(List.of(), Optional.empty(), Shop.RELEASE, Hardening.Enforce));
            roles.control();
            roles.vote("ada", 1, "approve");
            roles.attest();
            assertThat(roles.change().getStatus().phase).isEqualTo(Phase.Approved);
        }
    }
}
