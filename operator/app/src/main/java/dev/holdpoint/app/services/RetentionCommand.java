package dev.holdpoint.app.services;

import dev.holdpoint.app.metrics.ProcessMetrics;
import dev.holdpoint.app.process.PeriodicRunner;
import dev.holdpoint.app.process.PodLayout;
import dev.holdpoint.kubernetes.storage.StorageUsage;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.retention.FinishedChanges;
import dev.holdpoint.retention.KubeRetention;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;

/** Retention: deletes stored plans that nobody needs any more, and says how much room is left. */
@Command(
        name = "retention",
        mixinStandardHelpOptions = true,
        description = "Deletes stored plans that nobody needs any more, and says how much room states and plans take."
                + " Runs in the cluster.")
public final class RetentionCommand implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionCommand.class);
    private static final Duration EVERY = Duration.ofMinutes(5);

    /** After a look that failed: it may be an API server that starts again. */
    private static final Duration SOON = Duration.ofSeconds(30);

    /**
     * What was seen last.
     *
     * @param at the epoch before the first look
     * @param room empty before it
     * @param deleted objects since the process started
     */
    public record Look(Instant at, Optional<StorageUsage> room, long deleted) {}

    private final PodLayout layout;
    private final AtomicReference<Look> last = new AtomicReference<>(new Look(Instant.EPOCH, Optional.empty(), 0));

    public RetentionCommand(PodLayout layout) {
        this.layout = layout;
    }

    @Override
    public Integer call() throws InterruptedException {
        long budget = Installation.stateStore(System.getenv());
        Optional<Duration> age = Installation.finishedChangeAge(System.getenv());
        new PeriodicRunner("retention", EVERY, SOON).run(layout, metrics(last::get), client -> {
            KubeRetention retention = new KubeRetention(client, Clock.systemUTC(), budget);
            Optional<FinishedChanges> finished = age.map(it -> new FinishedChanges(client, Clock.systemUTC(), it));
            return () -> look(retention, finished);
        });
        return 0;
    }

    /** True: a custody that is nearly full is the same in half a minute. */
    private boolean look(KubeRetention retention, Optional<FinishedChanges> finished) {
        StorageUsage room = retention.look();
        last.set(new Look(
                Instant.now(),
                Optional.of(room),
                retention.deleted() + finished.map(FinishedChanges::deleted).orElse(0L)));
        room.trouble().ifPresent(why -> LOG.error("role=retention alarm={}", why));
        finished.ifPresent(FinishedChanges::sweep);
        return true;
    }

    public static ProcessMetrics metrics(Supplier<Look> look) {
        ProcessMetrics metrics = new ProcessMetrics("retention");
        Gauge.builder(
                        "holdpoint_retention_looked_timestamp_seconds",
                        () -> look.get().at().getEpochSecond())
                .description("When state storage was last checked.")
                .register(metrics.registry());
        FunctionCounter.builder(
                        "holdpoint_retention_deleted_total",
                        look,
                        it -> it.get().deleted())
                .description("Objects deleted since the process started.")
                .register(metrics.registry());
        // Both have no series before the first check, since zero would be a wrong answer.
        MultiGauge budget = MultiGauge.builder("holdpoint_custody_budget_bytes")
                .description("The etcd space that states and plans may use.")
                .register(metrics.registry());
        MultiGauge used = MultiGauge.builder("holdpoint_custody_bytes")
                .description("The etcd space that states and plans use.")
                .register(metrics.registry());
        metrics.beforeScrape(() -> look.get().room().ifPresent(room -> {
            budget.register(List.of(MultiGauge.Row.of(Tags.empty(), room.budget())), true);
            used.register(
                    room.taken().entrySet().stream()
                            .map(one -> MultiGauge.Row.of(
                                    Tags.of("kind", one.getKey().word()), one.getValue()))
                            .toList(),
                    true);
        }));
        return metrics;
    }
}
