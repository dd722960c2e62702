package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.GuardStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.DeviceKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * What is guarded goes in two decisions: people lift the guard, and then a new change asks to destroy, which two people
 * approve, one of them with a key on a device.
 */
@AtThePlace
final class GuardLiftTest {
    private static final String RESOURCE = "terraform_data.retired";

    @Test
    void a_guarded_thing_goes_after_people_lifted_the_guard_and_approved_a_change_that_came_later(
            TestInstallation place) {
        place.first();
        DeviceKey device = DeviceKey.ed25519();
        Rosters.giveKey(place, "ben", device.line());
        place.ask(Asks.resource("retired"));
        place.await("retired", Phase.AwaitingApproval);
        place.approve("retired");
        place.await("retired", Phase.Applied);
        place.awaitCleanEnd("retired");

        GuardSpec guard = new GuardSpec();
        guard.version = 1L;
        guard.stack = TestInstallation.STACK;
        guard.addresses = List.of(RESOURCE);
        put(place, guard);
        TestInstallation.until(
                () -> "the guard covers one thing",
                () -> Objects.equals(1, status(place).covered) && Objects.equals(1L, status(place).inForce));
        place.ask(removal("too-early"));
        assertThat(rules(place.await("too-early", Phase.Refused))).contains("guarded");

        GuardLift lift = new GuardLift();
        lift.address = RESOURCE;
        lift.until = Instant.now()
                .plus(Duration.ofHours(1))
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
        guard.version = 2L;
        guard.lifts = List.of(lift);
        put(place, guard);
        TestInstallation.until(
                () -> "the guard is lifted, it says " + status(place).message,
                () -> List.of(RESOURCE).equals(status(place).lifted));
        // Its new round is made under the lifted guard, and is refused again: it was opened before.
        TestInstallation.until(
                () -> "the early change has another round, it is " + place.told("too-early"),
                () -> place.status("too-early").round > 1 && place.status("too-early").phase == Phase.Refused);
        assertThat(rules(place.status("too-early"))).contains("guarded");
        place.withdraw("too-early");
        place.awaitCleanEnd("too-early");

        place.ask(removal("in-time"));
        place.await("in-time", Phase.AwaitingApproval);
        assertThat(place.voter("ben").page("in-time", "REVIEW.md"))
                .contains("the guard 'retired' covers it. People lifted it for `" + RESOURCE + "`");
        place.approve("in-time");
        TestInstallation.until(
                () -> "two votes are counted, it is " + place.told("in-time"),
                () -> "2/2".equals(place.status("in-time").approvals));
        assertThat(place.status("in-time").phase)
                .as("two people whose keys a program could use")
                .isEqualTo(Phase.AwaitingApproval);

        place.voter("ben").approveOnDevice("in-time", place.status("in-time").round, device);
        place.await("in-time", Phase.Applied);
        place.awaitCleanEnd("in-time");
        assertThat(status(place).covered).isZero();
        assertThat(Ledgers.anchored(place).exit()).isZero();
    }

    private static InfrastructureChange removal(String name) {
        return Asks.deleted(name, "stacks/shop/retired.tf", Map.of(EffectName.Delete, 1));
    }

    private static void put(TestInstallation place, GuardSpec spec) {
        DeletionGuard guard = new DeletionGuard();
        guard.getMetadata().setName("retired");
        guard.setSpec(spec);
        SignedSettings.put(place, guard, signatures -> spec.signatures = signatures);
    }

    private static GuardStatus status(TestInstallation place) {
        GuardStatus status = place.admin()
                .resources(DeletionGuard.class)
                .withName("retired")
                .require()
                .getStatus();
        return status == null ? new GuardStatus() : status;
    }

    private static List<String> rules(ChangeStatus status) {
        return status.findings.stream().map(finding -> finding.rule).toList();
    }
}
