package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.ProgressStatus;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.ports.run.RunKind;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Parts of an apply pod that die while the engine is in the middle of its work. */
@AtThePlace
final class ApplyCrashTest {
    private static final int RESOURCES = 200;

    /** Longer than the engine itself tries, which is three times within three seconds. */
    private static final Duration AWAY = Duration.ofSeconds(8);

    /** The Git server is away besides when it comes to its end: merge and record wait for it, and the stack for both. */
    @Test
    void a_companion_killed_in_the_middle_takes_its_lock_up_again_and_the_apply_comes_to_its_end(
            TestInstallation place) {
        place.first();
        StackStateStatus before = place.state();
        RunPod pod = inTheMiddle(place, "companion-dies");
        String holder = place.state().lock.holder;

        try {
            TestInstallation.until(() -> "the sidecar reports progress", () -> {
                ProgressStatus progress = place.status("companion-dies").progress;
                return progress != null && progress.done > 0 && progress.done < RESOURCES;
            });
            // Nobody is left who knows what this pod was given.
            Crash.role(place, "operator");
            pod.killCompanion();
            assertThat(place.state().lock.holder).isEqualTo(holder);
            Troubles.withoutGit(place, () -> {
                pod.letTheEngineGoOn();
                ChangeStatus ended = place.await("companion-dies", Phase.Applied, Phase.Failed);
                assertThat(ended.phase).as(place.told("companion-dies")).isEqualTo(Phase.Applied);
                assertThat(ended.progress.done).isEqualTo(RESOURCES);
                assertThat(ended.progress.resources).hasSize(ProgressStatus.MAX_RESOURCES);
                place.says("companion-dies", "does not answer");
                assertThat(place.state().unmerged).isEqualTo(place.state().lastOrder);
            });
        } finally {
            pod.letTheEngineGoOn();
        }

        place.awaitCleanEnd("companion-dies");
        Invariants.appliedOnce(place, "companion-dies", before);
        assertThat(States.text(place)).contains("companion_dies").contains("" + (RESOURCES - 1));
    }

    @Test
    void an_api_server_that_is_away_when_the_state_is_posted_gets_it_when_it_is_back(TestInstallation place) {
        place.first();
        StackStateStatus before = place.state();
        RunPod pod = inTheMiddle(place, "api-away");

        place.cluster().restartApiServer(() -> {
            pod.letTheEngineGoOn();
            assertThat(TestInstallation.becomes(AWAY, () -> false)).isFalse();
        });

        ChangeStatus ended = place.await("api-away", Phase.Applied, Phase.Failed);
        assertThat(ended.phase).as(place.told("api-away")).isEqualTo(Phase.Applied);
        place.awaitCleanEnd("api-away");
        Invariants.appliedOnce(place, "api-away", before);
    }

    private static RunPod inTheMiddle(TestInstallation place, String name) {
        place.ask(Asks.resourcesWithBarrier(name, RESOURCES));
        place.await(name, Phase.AwaitingApproval);
        place.approve(name);
        RunPod pod = RunPod.await(place, name, RunKind.APPLY);
        pod.holdTheEngineInTheMiddle();
        return pod;
    }
}
