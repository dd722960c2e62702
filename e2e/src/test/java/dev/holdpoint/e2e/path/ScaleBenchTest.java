package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Measures idle LIST requests, and a restart with many stacks and finished changes. Started by {@code bench/scale.sh}. */
@AtThePlace
@EnabledIfEnvironmentVariable(named = "HOLDPOINT_BENCH_TABLE", matches = ".+")
final class ScaleBenchTest {
    private static final int STACKS = setting("STACKS", 1000);
    private static final int CHANGES = setting("CHANGES", 10_000);

    /** The rarest periodic task runs every five minutes, so a full count takes 300. With 0 nothing is counted. */
    private static final int IDLE_SECONDS = setting("IDLE_SECONDS", 0);

    /** The cleanup after a change takes up to a minute. */
    private static final Duration SETTLE = Duration.ofSeconds(Math.min(90, IDLE_SECONDS));

    private static final Pattern LISTS =
            Pattern.compile("(?m)^apiserver_request_total\\{.*resource=\"([^\"]+)\".*verb=\"LIST\".*} (\\S+)$");

    static int setting(String name, int otherwise) {
        return Integer.parseInt(System.getenv().getOrDefault("HOLDPOINT_BENCH_" + name, Integer.toString(otherwise)));
    }

    @Test
    void measure(TestInstallation place) throws IOException, InterruptedException {
        place.first();
        row("Measure", "Result");
        row("---", "---");
        idle(place, "with one stack");
        if (STACKS == 0) {
            return;
        }
        Replicas replicas = new Replicas(place);
        String image = replicas.pods("operator")
                .getFirst()
                .getSpec()
                .getContainers()
                .getFirst()
                .getImage();
        long began = System.nanoTime();
        replicas.scale(0);
        LargeInstallation large = new LargeInstallation(place);
        large.fill(STACKS, CHANGES, image);
        // The first start writes each new object's status and a checkpoint, which a restart does not.
        replicas.scale(1);
        TestInstallation.until(
                () -> "the last stack has a status",
                () -> place.admin()
                                .resources(DeletionGuard.class)
                                .withName(lastName())
                                .require()
                                .getStatus()
                        != null);
        large.awaitCheckpoint();
        replicas.scale(0);

        row("Setting up", seconds(began));
        restart(place, replicas);
        idle(place, "with " + STACKS + " stacks and " + CHANGES + " finished changes");
        for (String role : List.of("operator", "attestor", "canary", "retention")) {
            row("Peak resident memory of the " + role, replicas.peakMegabytes(role) + " MB");
        }
    }

    /** The operator writes the statuses in the order of the names. */
    private static String lastName() {
        return IntStream.range(0, STACKS)
                .mapToObj(number -> "stack-" + number)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static void restart(TestInstallation place, Replicas replicas) throws IOException {
        String change = "after-the-restart";
        place.ask(Asks.resource(change));
        long began = System.nanoTime();
        replicas.request(1);
        TestInstallation.until(
                () -> "both roles are ready",
                () -> Replicas.ROLES.stream().allMatch(role -> replicas.areReady(role, 1)));
        row("From the restart until both roles are ready", seconds(began));
        place.reaches(change, Phase.Open);
        row("Until the ledger is verified and a waiting change has its branch", seconds(began));
        place.await(change, Phase.AwaitingApproval);
        row("Until that change awaits approval", seconds(began));
        long approved = System.nanoTime();
        place.approve(change);
        place.await(change, Phase.Applied);
        row("From its approval until it is applied", seconds(approved));
        place.awaitCleanEnd(change);
    }

    private static String seconds(long since) {
        return Duration.ofNanos(System.nanoTime() - since).toSeconds() + " s";
    }

    /** As the API server counts them, so those of Kubernetes' own components are included. */
    private static void idle(TestInstallation place, String size) throws IOException, InterruptedException {
        if (IDLE_SECONDS == 0) {
            return;
        }
        Thread.sleep(SETTLE);
        Map<String, Long> before = lists(place);
        Thread.sleep(Duration.ofSeconds(IDLE_SECONDS));
        Map<String, Long> sent = lists(place);
        before.forEach((resource, count) -> sent.merge(resource, -count, Long::sum));
        sent.values().removeIf(count -> count == 0);
        long total = sent.values().stream().mapToLong(Long::longValue).sum();
        row(
                "Idle LIST requests " + size,
                String.format(
                        Locale.ROOT,
                        "%.2f a second: %d in %d s, %s",
                        (double) total / IDLE_SECONDS,
                        total,
                        IDLE_SECONDS,
                        sent));
    }

    private static Map<String, Long> lists(TestInstallation place) {
        Map<String, Long> byResource = new TreeMap<>();
        LISTS.matcher(place.admin().raw("/metrics"))
                .results()
                .forEach(line -> byResource.merge(line.group(1), (long) Double.parseDouble(line.group(2)), Long::sum));
        assertThat(byResource).as("the API server's counters").containsKey("infrastructurechanges");
        return byResource;
    }

    private static void row(String measure, String result) throws IOException {
        Files.writeString(
                Path.of(System.getenv("HOLDPOINT_BENCH_TABLE")),
                "| " + measure + " | " + result + " |\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
