package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.ports.run.RunLabels;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** With two replicas, a standby continues the change of a leader that was killed. */
@AtThePlace
final class LeaderFailoverTest {
    private static final String CHANGE = "leader-killed";

    @Test
    void the_standbys_continue_a_change_and_it_is_applied_once(TestInstallation place) {
        place.first();
        Replicas replicas = new Replicas(place);
        try {
            replicas.scale(2);
            Map<String, String> standbys = new TreeMap<>();
            Replicas.ROLES.forEach(role ->
                    standbys.put(role, pod(replicas, role, false).getMetadata().getName()));
            standbys.forEach((role, pod) ->
                    assertThat(replicas.log(role, pod)).contains(" ready").doesNotContain(" leading"));
            StackStateStatus before = place.state();

            place.ask(Asks.resource(CHANGE));
            place.reaches(CHANGE, Phase.Planning);
            Map<String, Instant> killed = new TreeMap<>();
            for (String role : Replicas.ROLES) {
                Pod leader = pod(replicas, role, true);
                assertThat(Crash.processes(leader)).isPositive();
                killed.put(role, Instant.now());
                // As when its node is lost. A restarted container would resume the Lease itself.
                place.admin().resource(leader).withGracePeriod(0).delete();
            }

            // The API server's timestamps do not include the time that this test takes to notice.
            killed.forEach((role, at) -> {
                TestInstallation.until(() -> role + " has a new leader", () -> isLed(replicas, role));
                assertThat(replicas.lease(role).getSpec().getAcquireTime().toInstant())
                        .as("when the %s got its leader", role)
                        .isAfterOrEqualTo(at);
            });
            Instant elected = replicas.lease("operator")
                    .getSpec()
                    .getAcquireTime()
                    .toInstant()
                    .truncatedTo(ChronoUnit.SECONDS);
            TestInstallation.until(
                    () -> "the change has a new run",
                    () -> firstRunSince(place, elected).isPresent());
            Duration pause = Duration.between(
                    killed.get("operator"), firstRunSince(place, elected).orElseThrow());
            System.err.println("failover: a new run after " + pause.toSeconds() + " s");

            assertThat(Kills.end(place, CHANGE).phase).as(place.told(CHANGE)).isEqualTo(Phase.Applied);
            place.awaitCleanEnd(CHANGE);
            Invariants.appliedOnce(place, CHANGE, before);
            assertThat(States.instances(place, CHANGE)).isEqualTo(1);

            aLeaderThatIsAskedToStopHandsOver(place, replicas);
        } finally {
            replicas.scale(1);
        }
    }

    private static void aLeaderThatIsAskedToStopHandsOver(TestInstallation place, Replicas replicas) {
        replicas.scale(2);
        Pod leader = pod(replicas, "operator", true);
        var released = place.admin()
                .leases()
                .inNamespace("holdpoint-system")
                .withName("holdpoint-operator")
                .informOnCondition(leases -> leases.stream()
                        .anyMatch(lease -> Objects.toString(lease.getSpec().getHolderIdentity(), "")
                                .isEmpty()));
        place.admin().resource(leader).delete();
        assertThat(released).as("the Lease is released").succeedsWithin(Duration.ofMinutes(3));
        TestInstallation.until(() -> "the operator has a new leader", () -> isLed(replicas, "operator"));
    }

    /** The standby or the killed pod's replacement, whichever asks first after the Lease has expired. */
    private static boolean isLed(Replicas replicas, String role) {
        String leader = replicas.leader(role);
        return replicas.pods(role).stream()
                .anyMatch(pod -> pod.getMetadata().getName().equals(leader));
    }

    private static Pod pod(Replicas replicas, String role, boolean leading) {
        TestInstallation.until(() -> role + " has a leader", () -> isLed(replicas, role));
        String leader = replicas.leader(role);
        return replicas.pods(role).stream()
                .filter(pod -> pod.getMetadata().getName().equals(leader) == leading)
                .findFirst()
                .orElseThrow();
    }

    private static Optional<Instant> firstRunSince(TestInstallation place, Instant since) {
        return place
                .admin()
                .batch()
                .v1()
                .jobs()
                .inAnyNamespace()
                .withLabel(
                        RunLabels.CHANGE_UID, place.change(CHANGE).getMetadata().getUid())
                .list()
                .getItems()
                .stream()
                .map(job -> Instant.parse(job.getMetadata().getCreationTimestamp()))
                .filter(created -> !created.isBefore(since))
                .min(Comparator.naturalOrder());
    }
}
