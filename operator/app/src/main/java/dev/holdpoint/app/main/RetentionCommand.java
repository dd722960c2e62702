package dev.holdpoint.app.main;

import dev.holdpoint.kubernetes.storage.StorageUsage;
import dev.holdpoint.ports.Installation;
import dev.holdpoint.retention.KubeRetention;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;

/** Retention: deletes stored plans that nobody needs any more, and says how much room is left. */
@Command(
        name = "retention",
        mixinStandardHelpOptions = true,
        description = "Deletes stored plans that nobody needs any more, and says how much room states and plans take."
                + " Runs in the cluster.")
final class RetentionCommand implements Callable<Integer> {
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
    record Look(Instant at, Optional<StorageUsage> room, long deleted) {}

    private final AtomicReference<Look> last = new AtomicReference<>(new Look(Instant.EPOCH, Optional.empty(), 0));

    @Override
    public Integer call() throws InterruptedException {
        long budget = Installation.stateStore(System.getenv());
        new PeriodicRunner("retention", EVERY, SOON).run(() -> metrics(last.get()), client -> {
            KubeRetention retention = new KubeRetention(client, Clock.systemUTC(), budget);
            return () -> look(retention);
        });
        return 0;
    }

    /** True: a custody that is nearly full is the same in half a minute. */
    private boolean look(KubeRetention retention) {
        StorageUsage room = retention.look();
        last.set(new Look(Instant.now(), Optional.of(room), retention.deleted()));
        room.trouble().ifPresent(why -> LOG.error("role=retention alarm={}", why));
        return true;
    }

    /** Prometheus' text. */
    static String metrics(Look look) {
        return gauge("retention_looked_timestamp_seconds", "When state storage was last checked.")
                + "holdpoint_retention_looked_timestamp_seconds " + look.at().getEpochSecond() + "\n"
                + "# HELP holdpoint_retention_deleted_total Objects deleted since the process started.\n"
                + "# TYPE holdpoint_retention_deleted_total counter\nholdpoint_retention_deleted_total "
                + look.deleted()
                + "\n" + look.room().map(RetentionCommand::metrics).orElse("");
    }

    private static String metrics(StorageUsage room) {
        return gauge("custody_budget_bytes", "What states and plans may take of the cluster's etcd.")
                + "holdpoint_custody_budget_bytes " + room.budget() + "\n"
                + gauge("custody_bytes", "What they take.")
                + room.taken().entrySet().stream()
                        .map(one -> "holdpoint_custody_bytes{kind=\""
                                + one.getKey().word() + "\"} " + one.getValue() + "\n")
                        .collect(Collectors.joining());
    }

    private static String gauge(String name, String help) {
        return "# HELP holdpoint_" + name + " " + help + "\n# TYPE holdpoint_" + name + " gauge\n";
    }
}
