package dev.holdpoint.app.services;

import dev.holdpoint.admission.canary.Canary;
import dev.holdpoint.admission.policy.RuleTrouble;
import dev.holdpoint.app.metrics.ProcessMetrics;
import dev.holdpoint.app.process.PeriodicRunner;
import dev.holdpoint.app.process.PodLayout;
import dev.holdpoint.ports.run.Installation;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;

/** The canary: tries each minute what the API server must deny. */
@Command(
        name = "canary",
        mixinStandardHelpOptions = true,
        description = "The canary: tries each minute what the API server must deny. Runs in the cluster.")
public final class CanaryCommand implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(CanaryCommand.class);
    private static final Duration EVERY = Duration.ofMinutes(1);

    /** After a look that failed or saw trouble: it may be an API server that starts again. */
    private static final Duration SOON = Duration.ofSeconds(5);

    private final PodLayout layout;

    /** What was seen last. */
    private final AtomicReference<Observation> last = new AtomicReference<>(new Observation(List.of(), Instant.EPOCH));

    /** @param looked the epoch before the first look */
    public record Observation(List<RuleTrouble> troubles, Instant looked) {}

    public CanaryCommand(PodLayout layout) {
        this.layout = layout;
    }

    @Override
    public Integer call() throws InterruptedException {
        new PeriodicRunner("canary", EVERY, SOON).run(layout, metrics(last::get), client -> {
            Canary canary = new Canary(
                    client,
                    Clock.systemUTC(),
                    Installation.value(System.getenv(), Installation.IMAGE),
                    Installation.keysAreOutside(Installation.value(System.getenv(), Installation.KEYS)),
                    System.getenv().getOrDefault("HOSTNAME", "canary"));
            return () -> look(canary::look);
        });
        return 0;
    }

    /** False while something is wrong with the rules. */
    boolean look(Supplier<List<RuleTrouble>> canary) {
        List<RuleTrouble> found = canary.get();
        found.forEach(trouble -> LOG.error("role=canary alarm={}", trouble.what()));
        if (found.isEmpty() && !last.get().troubles().isEmpty()) {
            LOG.info("role=canary the rules are in force again");
        }
        last.set(new Observation(found, Instant.now()));
        return found.isEmpty();
    }

    /** How many troubles there are, the rules that they name, and when that was seen: a failed check changes none. */
    public static ProcessMetrics metrics(Supplier<Observation> seen) {
        ProcessMetrics metrics = new ProcessMetrics("canary");
        Gauge.builder(
                        "holdpoint_rules_looked_timestamp_seconds",
                        () -> seen.get().looked().getEpochSecond())
                .description("When the admission policies were last checked.")
                .register(metrics.registry());
        Gauge.builder("holdpoint_rules_trouble", () -> seen.get().troubles().size())
                .description("Number of problems with the admission policies.")
                .register(metrics.registry());
        MultiGauge rules = MultiGauge.builder("holdpoint_rule_trouble")
                .description("Admission policies that are off, missing or changed.")
                .register(metrics.registry());
        metrics.beforeScrape(() -> rules.register(seen.get().troubles().stream()
                .flatMap(trouble -> trouble.rule().stream())
                .distinct()
                .map(rule -> MultiGauge.Row.of(Tags.of("rule", rule), 1))
                .toList()));
        return metrics;
    }
}
