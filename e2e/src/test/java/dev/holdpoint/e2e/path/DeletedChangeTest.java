package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.kubernetes.KubeGrants;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Changes that somebody deletes in the middle. What is taken back instead: {@link EndsTest}. */
@AtThePlace
final class DeletedChangeTest {
    private static final String NAME = "three-lives";
    private static final int RESOURCES = 100;

    @Test
    void a_change_can_be_deleted_until_it_is_ordered_and_its_name_used_again(TestInstallation place) {
        place.first();
        StackStateStatus before = place.state();
        place.ask(Asks.resource(NAME));
        RunPod.await(place, NAME, RunKind.PLAN);
        String planned = delete(place);

        place.ask(Asks.resource(NAME));
        place.await(NAME, Phase.AwaitingApproval);
        approve(place, "ada");
        TestInstallation.until(() -> "one vote counts", () -> "1/2".equals(place.status(NAME).approvals));
        String voted = delete(place);

        place.ask(Asks.resourcesWithBarrier(NAME, RESOURCES));
        place.await(NAME, Phase.AwaitingApproval);
        approve(place, "ben");
        TestInstallation.until(
                () -> "ben's vote counts and ada's for the deleted change does not, it is " + place.told(NAME),
                () -> "1/2".equals(place.status(NAME).approvals));
        approve(place, "ada");
        RunPod pod = RunPod.await(place, NAME, RunKind.APPLY);
        cannotBeDeleted(place);
        pod.holdTheEngineInTheMiddle();
        try {
            cannotBeDeleted(place);
            place.withdraw(NAME);
        } finally {
            pod.letTheEngineGoOn();
        }

        // It came too late: what an engine has begun is brought to its end.
        ChangeStatus ended = place.await(NAME, Phase.Applied);
        assertThat(ended.summary).isEqualTo("+" + RESOURCES + " ~0 -0");
        place.awaitCleanEnd(NAME);
        Invariants.appliedOnce(place, NAME, before);
        assertThat(States.instances(place, NAME)).isEqualTo(RESOURCES);
        assertThat(place.voter("ada").refsOf(NAME)).as("refs of all three").isEmpty();
        TestInstallation.until(
                () -> "nothing is left of those that were deleted, there is " + left(place, planned, voted),
                () -> left(place, planned, voted).isEmpty());

        String applied = delete(place);
        assertThat(Ledgers.anchored(place).output()).contains(NAME + " ended as Applied");
        assertThat(left(place, applied)).isEmpty();
    }

    private static void approve(TestInstallation place, String who) {
        place.voter(who).vote(NAME, place.status(NAME).round, "approve");
    }

    /** As somebody with every right; returns its UID. */
    private static String delete(TestInstallation place) {
        InfrastructureChange change = place.change(NAME);
        place.admin().resource(change).delete();
        return change.getMetadata().getUid();
    }

    private static void cannotBeDeleted(TestInstallation place) {
        assertThatThrownBy(() -> delete(place)).hasMessageContaining("holdpoint/D8");
    }

    /** Runs and grants of changes with these UIDs. */
    private static Set<String> left(TestInstallation place, String... uids) {
        Set<String> left = new TreeSet<>(new KubeGrants(place.admin()).changes());
        left.retainAll(List.of(uids));
        place.admin()
                .batch()
                .v1()
                .jobs()
                .inAnyNamespace()
                .withLabelIn(RunLabels.CHANGE_UID, uids)
                .list()
                .getItems()
                .forEach(job -> left.add(job.getMetadata().getName()));
        return left;
    }
}
