package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CatalogAddition;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.init.SoloSettings;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The real roles and engine, with a database that the policy's catalog describes and that needs no cloud. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SoloGuardLiftTest {
    private static final String ADDRESS = "terraform_data.database";
    private static final String DATABASE = "resource \"terraform_data\" \"database\" {}\n";
    private static final String SERVERS = "resource \"terraform_data\" \"server\" { count = 9 }\n";

    @Test
    void a_lifted_database_is_removed_once_the_key_is_24_hours_old(@TempDir Path folder) throws Exception {
        Path laptop = Files.createDirectory(folder.resolve("laptop"));
        Files.writeString(laptop.resolve("main.tf"), SERVERS + DATABASE);
        Tofu.run(laptop, "apply", "-auto-approve");
        try (RealEngineShop shop = new RealEngineShop(folder, stack -> {}, SoloGuardLiftTest::adjust)) {
            new BaseBranchShop(shop.world, new ShopAtWork(shop.world)).push("ada", "shop/main.tf", SERVERS + DATABASE);
            shop.world.stored(Files.readString(laptop.resolve("terraform.tfstate")));
            Files.writeString(shop.world.clone.resolve("shop/main.tf"), SERVERS);
            SoloRemoval removal = new SoloRemoval(shop, folder.resolve("home"), ADDRESS);

            removal.liftAfterRefusal("s3://dumps/orders.sql");
            Cli early = removal.approve(removal.propose(Duration.ofHours(23), Phase.AwaitingApproval));
            assertThat(early.output())
                    .contains("after 24 hours, this one at 2026-11-21T12:00:00Z", "nothing was pushed");

            removal.approveAndApply(removal.propose(Duration.ofHours(24), Phase.AwaitingApproval));
            assertThat(shop.state()).contains("server").doesNotContain("database");
        }
    }

    private static void adjust(Shop shop, HasMetadata settings) {
        SoloSettings.adjust(shop, settings);
        if (settings instanceof ChangePolicy policy) {
            CatalogAddition database = new CatalogAddition();
            database.address = ADDRESS;
            database.holds = HoldsKind.Data;
            policy.getSpec().catalog = List.of(database);
        }
    }
}
