package dev.holdpoint.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.testing.KubeServer;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KubeSettingsTest {
    private final KubeServer kube = new KubeServer();
    private final KubeSettings settings = new KubeSettings(kube.client());

    @BeforeEach
    void guards() {
        for (int number = 0; number < 20; number++) {
            DeletionGuard guard = new DeletionGuard();
            guard.getMetadata().setName("guard-" + number);
            guard.setSpec(new GuardSpec());
            guard.getSpec().stack = "stack-" + number;
            kube.client().resource(guard).create();
        }
    }

    @AfterEach
    void close() {
        kube.close();
    }

    @Test
    void only_the_stacks_guards_are_fetched() {
        int one = kube.longestAnswer();

        assertThat(settings.guards("stack-7"))
                .extracting(it -> it.getMetadata().getName())
                .containsExactly("guard-7");
        assertThat(kube.longestAnswer()).isLessThan(2 * one);
    }

    @Test
    void an_api_server_that_cannot_select_them_is_asked_for_all_and_a_denial_is_an_error() {
        AtomicInteger requests = new AtomicInteger();
        kube.whenFailing(any -> requests.incrementAndGet() == 1 ? 400 : 0);

        assertThat(settings.guards("stack-7")).hasSize(1);
        assertThat(settings.guards("stack-8")).hasSize(1);
        assertThat(requests).hasValue(3);

        kube.whenFailing(any -> 403);
        assertThatThrownBy(() -> new KubeSettings(kube.client()).guards("stack-7"))
                .isInstanceOf(Stalled.class);
    }
}
