package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.canary.SecretReaders;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The rules as objects of the API. */
@ExtendWith(ClusterExtension.class)
class ApiProfileTest implements AttackSuite {
    private static AttackSetup scene;

    @BeforeAll
    static void estate(TestCluster test) {
        scene = AttackSetup.open(test);
    }

    @AfterAll
    static void leave() {
        if (scene != null) {
            scene.close();
        }
    }

    /** Beside no authorizer, whoever has all rights reads what it wants, and {@code CustodyReadable} says so. */
    @Test
    void who_can_read_our_secrets_is_named() {
        assertThat(new SecretReaders(scene.cluster().admin(), false).strangers().values())
                .allSatisfy(readers -> assertThat(readers).contains("user mallory"));
    }

    /** With the keys outside nothing in the system's namespace opens anything; states of before may still lie there open. */
    @Test
    void with_keys_outside_only_what_was_stored_before_them_can_be_read() {
        assertThat(new SecretReaders(scene.cluster().admin(), true).strangers())
                .containsOnlyKeys(
                        "states and plans that were stored before encryption was enabled, if any",
                        "whatever Holdpoint itself reads, in its name (impersonation)");
    }

    @Override
    public AttackSetup scene() {
        return scene;
    }
}
