package dev.holdpoint.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeFailureTest {
    /** Taken for a refusal, it ended an order that people had approved while the API server was started again. */
    @Test
    void an_api_server_that_is_away_is_asked_again() {
        Config nobody = new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:1/")
                .withRequestRetryBackoffLimit(0)
                .build();
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(nobody).build()) {
            assertThatThrownBy(() -> KubeFailure.of(
                            "list pods",
                            () -> client.pods().inNamespace("default").list()))
                    .isInstanceOf(Unavailable.class)
                    .hasMessage("cannot list pods: nothing answers at the address of the API server");
        }
    }

    /** https://github.com/kubernetes/kubernetes/issues/67761: taken for the first, bytes that nobody stored were called stored. */
    @ParameterizedTest
    @CsvSource({"AlreadyExists, true", "Conflict, false"})
    void only_one_kind_of_conflict_says_that_a_thing_is_there(String reason, boolean there) {
        Status status = new StatusBuilder().withCode(409).withReason(reason).build();
        KubernetesClientException refused = new KubernetesClientException(status);
        assertThat(KubeFailure.isThereAlready(refused)).isEqualTo(there);
        assertThat(KubeFailure.of("store it", refused)).isInstanceOf(Unavailable.class);
    }
}
