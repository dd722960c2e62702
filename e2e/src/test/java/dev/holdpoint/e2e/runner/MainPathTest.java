package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.e2e.forge.InPodLane;
import dev.holdpoint.runner.EngineRun;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** From a change to its merge, with the real engine and Git but without pods. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@InPodLane
final class MainPathTest {
    @Test
    void a_change_is_planned_approved_applied_and_merged(@TempDir Path folder) throws Exception {
        try (RealEngineShop shop = new RealEngineShop(folder)) {
            shop.ask(RealEngineShop.newFile("resource \"terraform_data\" \"alarm\" {}\n"));
            shop.plan();

            assertThat(shop.review()).contains("terraform_data.alarm will be created");
            assertThat(shop.world.git.atServer("ls-tree", "main", "shop/more.tf"))
                    .isEmpty();

            assertThat(shop.startApply().get()).isEqualTo(EngineRun.DONE);
            shop.settle();

            assertThat(shop.status().phase).isEqualTo(Phase.Applied);
            assertThat(shop.state()).contains("\"alarm\"");
            assertThat(shop.world.git.atServer("show", "main:shop/more.tf")).contains("alarm");
        }
    }
}
