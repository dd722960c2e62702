package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** After a review a plan and a render run stand by, so that the next one comes without the start of two pods. */
@AtThePlace
final class StandbyTest {
    @Test
    void the_next_reviews_come_from_pods_that_stood_by_and_each_worked_once(TestInstallation place) {
        place.first();
        List<String> worked = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            String name = "next-" + i;
            place.ask(Asks.resource(name));
            place.await(name, Phase.AwaitingApproval);
            worked.addAll(StoodBy.jobs(place.admin(), name, RunKind.PLAN));
            worked.addAll(StoodBy.jobs(place.admin(), name, RunKind.RENDER));
            place.withdraw(name);
            place.awaitCleanEnd(name);
            // A pod that has worked may take a while to end; it is none of those that wait.
            TestInstallation.until(
                    () -> "two pods stand by that never worked, there are " + standing(place) + ", worked: " + worked,
                    () -> standing(place).size() == 2
                            && standing(place).stream().noneMatch(worked::contains));
        }

        // The first of them may have been asked for before a pair stood by.
        assertThat(worked).hasSizeGreaterThanOrEqualTo(2).doesNotHaveDuplicates();
    }

    /** Jobs of pods that wait for work. */
    private static List<String> standing(TestInstallation place) {
        return place.admin().pods().inAnyNamespace().withLabel(RunLabels.STANDBY).list().getItems().stream()
                .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
                .map((Pod pod) -> pod.getMetadata().getLabels().get("batch.kubernetes.io/job-name"))
                .toList();
    }
}
