package dev.holdpoint.app.metrics;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.settings.StoppedRepository;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.monitoring.micrometer.MicrometerMetrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import java.time.Instant;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The metrics of the operator or the attestor. Creating them makes them the process's {@link Telemetry} receiver. */
public final class RoleMetrics {
    private final ProcessMetrics process;
    private final AtomicInteger leader = new AtomicInteger();

    public RoleMetrics(String role) {
        process = new ProcessMetrics(role, MeterFilter.commonTags(Tags.of("role", role)), new NoSdkHistograms());
        Gauge.builder("holdpoint_leader", leader::get)
                .description("1 on the replica that leads, 0 on a standby.")
                .register(process.registry());
        Telemetry.install(new EventMetrics(process.registry()));
    }

    /** See {@link ProcessMetrics#scrape()}. */
    public String scrape() {
        return process.scrape();
    }

    /** See {@link ProcessMetrics#apiRequests()}. */
    public Interceptor apiRequests() {
        return process.apiRequests();
    }

    /** The operator SDK's own metrics, without a series for each change. */
    public Metrics sdk() {
        return MicrometerMetrics.withoutPerResourceMetrics(process.registry());
    }

    /** Reports that this replica leads. A leader that loses its Lease exits, so there is no way back. */
    public void leading() {
        leader.set(1);
    }

    /** Exports gauges of these informer caches. Only the leading operator may call this, or sums would count twice. */
    public void inventory(
            Supplier<? extends Collection<InfrastructureChange>> changes,
            Supplier<? extends Collection<StackState>> states) {
        InventoryMetrics gauges = new InventoryMetrics(process.registry());
        process.beforeScrape(() -> gauges.update(changes.get(), states.get(), Instant.now()));
    }

    /** Exports the results of drift checks. As with {@link #inventory}, only the leading operator may call this. */
    public void drift(Supplier<? extends Collection<InfrastructureStack>> stacks) {
        DriftMetrics gauges = new DriftMetrics(process.registry());
        process.beforeScrape(() -> gauges.update(stacks.get(), Instant.now()));
    }

    /** Exports which repositories are stopped. As with {@link #inventory}, only the leading operator may call this. */
    public void repositories(Supplier<? extends Collection<ChangeRepository>> repositories) {
        MultiGauge stopped = MultiGauge.builder("holdpoint_repository_stopped")
                .description("1 while a repository's ledger is invalid or lacks entries, else 0.")
                .register(process.registry());
        process.beforeScrape(() -> stopped.register(
                repositories.get().stream()
                        .map(it -> MultiGauge.Row.of(
                                Tags.of("repository", it.getMetadata().getName()),
                                StoppedRepository.of(it).isPresent() ? 1 : 0))
                        .toList(),
                true));
    }

    /** The SDK asks for percentiles and some seventy buckets per timer. A count and a sum are enough. */
    private static final class NoSdkHistograms implements MeterFilter {
        @Override
        public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
            return id.getName().startsWith("operator.sdk.")
                    ? DistributionStatisticConfig.builder()
                            .percentiles()
                            .percentilesHistogram(false)
                            .build()
                            .merge(config)
                    : config;
        }
    }
}
