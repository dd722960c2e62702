package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.ProgressStatus;
import dev.holdpoint.api.ResourceState;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.runner.EngineRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An apply that fails in the middle, from its progress to the change that finishes it. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FailedApplyTest {
    /** The key of {@code first} is computed, so the review hides it. {@code second} waits for a file with its exit code. */
    private static final String CHAIN = """
            resource "terraform_data" "first" {
              for_each = toset([strrev("yek-neddih")])
            }
            resource "terraform_data" "second" {
              depends_on = [terraform_data.first]
              provisioner "local-exec" {
                command = "for i in $(seq 1800); do [ -s %1$s ] && exit $(cat %1$s); sleep 0.1; done; exit 9"
              }
            }
            resource "terraform_data" "third" {
              depends_on = [terraform_data.second]
            }
            """;

    private static final String FIRST = "terraform_data.first[\"(computed)\"]";

    @Test
    void progress_is_reported_and_the_same_edits_plan_only_what_is_left(@TempDir Path folder) throws Exception {
        Path exit = folder.resolve("exit");
        try (RealEngineShop shop = new RealEngineShop(folder)) {
            shop.ask(RealEngineShop.newFile(CHAIN.formatted(exit)));
            shop.plan();
            assertThat(shop.review()).contains(FIRST);

            Future<Integer> apply = shop.startApply();
            Wait.until("the second resource is in progress", Duration.ofMinutes(3), () -> {
                ProgressStatus progress = shop.status().progress;
                return progress != null && progress.done == 1 && progress.inProgress == 1;
            });
            assertThat(shop.status().phase).isEqualTo(Phase.Applying);
            assertThat(states(shop))
                    .containsOnly(
                            entry(FIRST, ResourceState.Done),
                            entry("terraform_data.second", ResourceState.InProgress),
                            entry("terraform_data.third", ResourceState.Pending));

            Files.writeString(exit, "3");
            assertThat(apply.get()).isEqualTo(EngineRun.NOTHING);
            shop.settle();
            assertThat(shop.status().outcome.result).isEqualTo(OutcomeResult.PartlyDone);
            assertThat(shop.status().progress.ended).isTrue();
            assertThat(states(shop))
                    .containsOnly(
                            entry(FIRST, ResourceState.Done),
                            entry("terraform_data.second", ResourceState.Failed),
                            entry("terraform_data.third", ResourceState.NotStarted));
            assertThat(shop.status().progress.resources.getFirst().error).contains("local-exec provisioner error");
            assertThat(shop.world.kube.readable()).doesNotContain("hidden-key");

            shop.ask(RealEngineShop.newFile(CHAIN.formatted(exit)));
            shop.plan();
            assertThat(shop.review())
                    .contains("terraform_data.second must be replaced", "terraform_data.third will be created")
                    .doesNotContain("terraform_data.first");
            Files.writeString(exit, "0");
            assertThat(shop.startApply().get()).isEqualTo(EngineRun.DONE);
            shop.settle();
            assertThat(shop.status().message).isEqualTo("applied and merged");
            assertThat(states(shop))
                    .containsOnly(
                            entry("terraform_data.second", ResourceState.Done),
                            entry("terraform_data.third", ResourceState.Done));
        }
    }

    private static Map<String, ResourceState> states(RealEngineShop shop) {
        return shop.status().progress.resources.stream()
                .collect(Collectors.toMap(resource -> resource.address, resource -> resource.state));
    }
}
