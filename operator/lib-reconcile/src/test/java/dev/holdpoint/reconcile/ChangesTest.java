package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Pages;
import dev.holdpoint.testing.KubeServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChangesTest {
    private final KubeServer kube = new KubeServer();
    private final Changes changes = new Changes(kube.client());

    @AfterEach
    void close() {
        kube.close();
    }

    private String create(String uid) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName("more-memory");
        change.getMetadata().setUid(uid);
        return kube.client().resource(change).create().getMetadata().getUid();
    }

    @Test
    void a_change_is_found_by_its_uid_the_first_time_and_again() {
        String uid = create("one");
        assertThat(changes.byUid(uid)).isPresent();
        assertThat(changes.byUid(uid)).isPresent();
        assertThat(changes.byUid("another")).isEmpty();
    }

    @Test
    void however_many_there_are_and_however_large_few_are_read_at_once() {
        int large = 300_000;
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.setSpec(new ChangeSpec());
        change.getSpec().reasoning = "x".repeat(large);
        for (int i = 0; i < 3 * Pages.SIZE; i++) {
            change.getMetadata().setName("change-" + i);
            change.getMetadata().setUid("uid-" + i);
            kube.client().resource(change).create();
        }
        kube.longestAnswer();

        assertThat(changes.uids()).hasSize(3 * (int) Pages.SIZE).contains("uid-0", "uid-29");
        assertThat(changes.byUid("uid-29")).isPresent();
        assertThat(kube.longestAnswer()).isLessThan(large * (int) Pages.SIZE + large);
    }

    /** A pod of the change that was deleted is given nothing of the one that took its name. */
    @Test
    void another_one_of_its_name_is_not_taken_for_it() {
        String first = create("one");
        assertThat(changes.byUid(first)).isPresent();
        kube.client()
                .resources(InfrastructureChange.class)
                .inNamespace("agents")
                .withName("more-memory")
                .delete();
        String second = create("two");

        assertThat(second).isNotEqualTo(first);
        assertThat(changes.byUid(first)).isEmpty();
        assertThat(changes.byUid(second)).isPresent();
    }
}
