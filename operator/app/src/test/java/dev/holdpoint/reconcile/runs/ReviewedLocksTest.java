package dev.holdpoint.reconcile.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.review.derive.PublishedProviders;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("release")
final class ReviewedLocksTest {
    @Test
    void only_the_last_applied_commit_and_the_signed_baseline_count(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(folder)) {
            BaseBranchShop shop = new BaseBranchShop(world, new ShopAtWork(world));
            InfrastructureChange change = world.change(Phase.Pending);
            lock(shop, "1.0.0");
            assertThat(versions(world, change)).isEmpty();

            shop.recordApply();
            String reviewed = lock(shop, "2.0.0");
            lock(shop, "3.0.0");
            assertThat(versions(world, change)).containsExactly("1.0.0");

            shop.signStack(stack -> {
                stack.capabilities = new CapabilitiesSpec();
                stack.capabilities.baseline = reviewed;
            });
            assertThat(versions(world, change)).containsExactly("1.0.0", "2.0.0");
        }
    }

    private static String lock(BaseBranchShop shop, String version) {
        return shop.push(
                "ben", "shop/" + CommittedLock.NAME, PublishedProviders.lockFile(PublishedProviders.AWS, version));
    }

    private static List<String> versions(ShopWorld world, InfrastructureChange change) {
        return ReviewedLocks.of(world.context(change)).stream()
                .map(CommittedLock.Entry::version)
                .toList();
    }
}
