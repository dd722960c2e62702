package dev.holdpoint.app.process;

import dev.holdpoint.app.metrics.ProcessMetrics;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main loop of a small Deployment, such as the canary: runs a check at intervals and exports the result as metrics.
 * The pod is ready while its last check succeeded. Readiness is only informational; nothing waits for it.
 */
public final class PeriodicRunner {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicRunner.class);

    /** These pods get five seconds to end. */
    public static final Duration GRACE = Duration.ofSeconds(4);

    private final String role;
    private final Duration every;
    private final Duration soon;
    private volatile String trouble = "starting";

    /**
     * A role that has not looked yet.
     *
     * @param every between looks
     * @param soon after a look that failed or saw trouble: it may be an API server that starts again
     */
    public PeriodicRunner(String role, Duration every, Duration soon) {
        this.role = role;
        this.every = every;
        this.soon = soon;
    }

    /**
     * Looks until the process is asked to end.
     *
     * @param metrics served at {@code /metrics}
     * @param eyes what one look is, through this client; see {@link #look}
     */
    public void run(PodLayout layout, ProcessMetrics metrics, Function<KubernetesClient, BooleanSupplier> eyes)
            throws InterruptedException {
        ServerLimits.set();
        try (EndSignal end = EndSignal.within(GRACE);
                HealthServer health = new HealthServer(layout.socket(layout.probePort()), this::trouble);
                KubernetesClient client = new KubernetesClientBuilder()
                        .withHttpClientFactory(new PodHttpClients())
                        .withHttpClientBuilderConsumer(
                                http -> http.addOrReplaceInterceptor("metrics", metrics.apiRequests()))
                        .build()) {
            health.metrics(metrics::scrape);
            BooleanSupplier look = eyes.apply(client);
            SpareHeap heap = new SpareHeap();
            Duration pause;
            do {
                pause = look(look);
                heap.giveBack();
            } while (!end.await(pause));
        }
    }

    /**
     * One look.
     *
     * @param look false when it saw trouble
     * @return how long to wait for the next
     */
    Duration look(BooleanSupplier look) {
        try {
            boolean well = look.getAsBoolean();
            trouble = "";
            return well ? every : soon;
        } catch (Unavailable | Stalled e) {
            LOG.warn("role={} not looked: {}", role, e.getMessage());
            trouble = "not looked: " + e.getMessage();
            return soon;
        }
    }

    /** Why it does not work; empty while it does. */
    String trouble() {
        return trouble;
    }
}
