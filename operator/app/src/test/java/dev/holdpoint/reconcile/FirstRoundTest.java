package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first round waits for nothing that its plan does not need. */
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
    void the_plan_run_gets_its_files_before_the_branch_is_pushed_and_is_started_once(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(folder)) {
            ShopAtWork shop = new ShopAtWork(world);
            List<String> branches = new ArrayList<>();
            world.runs.afterStart = () -> {
                world.runs.afterStart = () -> {};
                branches.add(world.git.atServer("branch", "--list", "holdpoint/*"));
                assertThat(shop.controller()
                                .desk()
                                .assignment(new RunApi.RunPod(
                                        RunKind.PLAN, "runs", "a-pod", "a-pod-uid", "plan-1", ShopWorld.UID, 1)))
                        .isPresent();
            };
            world.change(Phase.Pending);

            shop.control();
            assertThat(shop.endPlan()).isEqualTo(RunApi.Receipt.STORED);
            shop.control();

            assertThat(branches).containsExactly("");
            assertThat(world.runs.started).extracting(RunRequest::kind).containsOnlyOnce(RunKind.PLAN);
            assertThat(world.ports()
                            .plans()
                            .find(ShopWorld.UID, 1)
                            .orElseThrow()
                            .getSpec()
                            .changeCommit)
                    .isEqualTo(shop.change().getStatus().branch.changeCommit);
            assertThat(shop.change().getStatus().round).isEqualTo(1);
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
