package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.FreezeSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The three stacks of one pull request wait for room in the cluster for hours. */
class QueuedGroupTest extends OnSeveralStacks {
    QueuedGroupTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void one_approval_outlasts_a_freeze_a_full_cluster_and_a_restart() throws Exception {
        install(false, QueuedGroupTest::freezeTheSecondHour);
        String base = git("rev-parse", "main");
        open(BRANCH, module("platform", "10.0.0.0/24"));
        awaitReviews(BRANCH, 1, STACKS);
        stacks.playing = run -> run.kind() != RunKind.APPLY;
        approve("carl");
        queueThreePods();

        pass(Duration.ofMinutes(90));
        replaceJobs();
        assertThat(stacks.runs.waiting()).isEmpty();
        assertThat(STACKS)
                .allSatisfy(stack -> assertThat(status(1, stack).message).contains("the sale"));

        pass(Duration.ofMinutes(30));
        queueThreePods();
        stacks.playing = run -> run.stack().equals("app");
        stacks.workUntil("the first apply", () -> phases(1).get("app") == Phase.Applied);
        pass(Duration.ofHours(3));
        assertThat(git("rev-parse", "main")).isEqualTo(base);

        stacks.restart();
        stacks.work();
        replaceJobs();
        assertThat(stacks.runs.waiting())
                .as("new Jobs, without the pods that the former operator asked for")
                .hasSize(2)
                .noneMatch(run -> stacks.runs.podExists(PendingRuns.pod(run)));
        assertThat(git("rev-parse", "main")).isEqualTo(base);

        stacks.playing = run -> true;
        awaitMerge();
        assertThat(stacks.applies).containsExactlyInAnyOrderElementsOf(STACKS);
        assertThat(mergesSince(base)).isEqualTo(1);
        assertThat(verifyLedger()).contains("SOUND");
    }

    private static void freezeTheSecondHour(HasMetadata settings) {
        if (settings instanceof ChangePolicy policy) {
            FreezeSpec freeze = new FreezeSpec();
            freeze.from = Shop.NOW.plus(Duration.ofHours(1)).toString();
            freeze.until = Shop.NOW.plus(Duration.ofHours(2)).toString();
            freeze.reason = "the sale";
            policy.getSpec().freezes = List.of(freeze);
        }
    }

    private void queueThreePods() throws Exception {
        stacks.workUntil(
                "three apply Jobs",
                () -> stacks.runs.waiting().stream()
                                .filter(run -> run.kind() == RunKind.APPLY)
                                .count()
                        == 3);
        stacks.runs.waiting().forEach(stacks.runs::findNoRoom);
    }

    private void replaceJobs() throws Exception {
        stacks.workUntil(
                "the attestor's consent", () -> STACKS.stream().allMatch(stack -> status(1, stack).requeue == null));
    }

    private void pass(Duration time) throws Exception {
        shop.world.now = shop.world.now.plus(time);
        stacks.work();
    }
}
