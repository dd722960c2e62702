package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A round that a release with another preview format opened has another digest of its inputs, and a review that this
 * release does not derive. Here a second rendering of the plan stands in for the second wording.
 */
@Tag("slow")
class EarlierPreviewFormatTest {
    @TempDir
    private Path folder;

    private ShopWorld world;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private List<String> alarms() {
        return world.kube.client().v1().events().inAnyNamespace().list().getItems().stream()
                .filter(event -> event.getReason().equals("Alarm"))
                .map(event -> event.getMessage())
                .toList();
    }

    private void openedByEarlierRelease() {
        InfrastructurePlan plan = world.kube
                .client()
                .resources(InfrastructurePlan.class)
                .inAnyNamespace()
                .list()
                .getItems()
                .getFirst();
        plan.getSpec().inputs = "16".repeat(32);
        world.kube.client().resource(plan).update();
    }

    /** Both roles after a restart, which derive other bytes than those on the branch. */
    private ShopAtWork restarted() {
        world.runs.sights.clear();
        ShopAtWork roles = new ShopAtWork(world);
        roles.planThreshold(6);
        return roles;
    }

    private void attest(ShopAtWork roles) {
        roles.attest();
        if (world.runs.sights.containsKey(RunKind.RENDER)) {
            roles.render();
            roles.attest();
        }
    }

    @Test
    void another_review_of_the_same_inputs_raises_an_alarm() {
        new ShopAtWork(world).publish();

        attest(restarted());

        assertThat(alarms()).singleElement().asString().contains("is not what follows from the plan");
    }

    /** The attestor may be the first of the two to look. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_open_change_starts_a_new_round_without_an_alarm(boolean approved) {
        ShopAtWork earlier = new ShopAtWork(world);
        if (approved) {
            earlier.approve();
        } else {
            earlier.publish();
        }
        openedByEarlierRelease();

        ShopAtWork roles = restarted();
        attest(roles);
        assertThat(alarms()).isEmpty();

        roles.control();
        roles.attest();
        roles.control();
        assertThat(roles.change().getStatus().round).isEqualTo(2);

        roles.publishRound();
        roles.vote("ada", 1, "approve");
        roles.attest();
        assertThat(roles.change().getStatus().phase).isIn(Phase.Approved, Phase.Applying);
        assertThat(alarms()).isEmpty();
    }
}
