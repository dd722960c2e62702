package dev.holdpoint.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ApiServerTimeTest {
    private long nanos;
    private final ApiServerTime time = new ApiServerTime(() -> nanos);

    private void pass(Duration duration) {
        nanos += duration.toNanos();
    }

    @Test
    void any_answer_tells_it() {
        try (KubeServer server = new KubeServer();
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(server.client().getConfiguration())
                        .withHttpClientFactory(new JdkHttpClientFactory())
                        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("time", time))
                        .build()) {
            assertThat(time.now()).isEmpty();
            Instant before = Instant.now();
            assertThat(client.secrets().inNamespace("shop").withName("none").get())
                    .isNull();
            assertThat(time.now())
                    .hasValueSatisfying(now -> assertThat(now).isBetween(before.minusSeconds(2), Instant.now()));
        }
    }

    @Test
    void it_goes_on_between_two_answers() {
        time.hear(Shop.NOW);
        pass(Duration.ofHours(1));
        assertThat(time.now()).hasValue(Shop.NOW.plusSeconds(3600));
    }

    /** Else a process that came to a halt for a minute would take its own clock for one that is ahead. */
    @Test
    void an_answer_that_lay_about_does_not_turn_it_back_and_a_clock_that_was_set_does() {
        time.hear(Shop.NOW);
        pass(Duration.ofSeconds(30));
        time.hear(Shop.NOW.minusSeconds(40));
        assertThat(time.now()).hasValue(Shop.NOW.plusSeconds(30));

        pass(Duration.ofMinutes(1));
        time.hear(Shop.NOW.minusSeconds(40));
        assertThat(time.now()).hasValue(Shop.NOW.minusSeconds(40));
    }
}
