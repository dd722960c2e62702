package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.forge.LargeHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Times approval to merge in an installation with a given amount of history. {@code bench/scale.sh history} starts it twice. */
@AtThePlace
@EnabledIfEnvironmentVariable(named = "HOLDPOINT_BENCH_TABLE", matches = ".+")
final class HistoryBenchTest {
    private static final int ROUNDS = ScaleBenchTest.setting("ROUNDS", 5);
    private static final int ENTRIES = ScaleBenchTest.setting("ENTRIES", 0);
    private static final int MEGABYTES = ScaleBenchTest.setting("MEGABYTES", 0);
    private static final List<String> APPROVERS = List.of("ada", "ben");

    /** After a change, its cleanup and the refill of the warm pool end within this time. */
    private static final int SETTLE_MILLIS = 25_000;

    @Test
    void measure(TestInstallation place) throws IOException, InterruptedException {
        LargeInstallation large = new LargeInstallation(place);
        Replicas replicas = new Replicas(place);
        List<String> stacks = large.recordedStacks(10);
        // The approvers' clones borrow the server's objects, so that they download no history.
        for (String person : APPROVERS) {
            TextFile.write(
                    place.voter(person).folder().resolve(".git/objects/info/alternates"),
                    place.repository().resolve("objects") + "\n");
        }
        replicas.scale(0);
        if (MEGABYTES > 0) {
            LargeHistory.write(place.repository(), (int) (MEGABYTES * 1_000_000L / LargeHistory.BYTES));
            LargeHistory.merge(place.repository(), "archive");
        }
        large.appliedChanges(stacks, ENTRIES);
        replicas.scale(1);
        place.first();

        List<Double> seconds = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            seconds.add(approvalToMerge(place, "round-" + round));
        }
        seconds.sort(null);
        String row = String.format(
                Locale.ROOT,
                "| %d | %d | %.1f | %.1f to %.1f | %d | %d |%n",
                ENTRIES,
                MEGABYTES,
                seconds.get(ROUNDS / 2),
                seconds.getFirst(),
                seconds.getLast(),
                replicas.peakMegabytes("operator"),
                replicas.peakMegabytes("attestor"));
        Files.writeString(
                Path.of(System.getenv("HOLDPOINT_BENCH_TABLE")),
                row,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** From the push of the last approval until the base branch has moved. */
    private static double approvalToMerge(TestInstallation place, String change) throws InterruptedException {
        place.ask(Asks.resource(change));
        ChangeStatus status = place.await(change, Phase.AwaitingApproval);
        assertThat(status.plan.required).isBetween(1, APPROVERS.size());
        List<String> needed = APPROVERS.subList(0, status.plan.required);
        needed.stream().skip(1).forEach(person -> place.voter(person).vote(change, status.round, "approve"));
        place.says(change, "waiting for approvals: " + (needed.size() - 1));
        Thread.sleep(SETTLE_MILLIS);
        String base = base(place);

        place.voter(needed.getFirst()).vote(change, status.round, "approve");
        long began = System.nanoTime();
        TestInstallation.until(
                () -> change + " is merged, it is " + place.told(change),
                () -> !base(place).equals(base));
        double seconds = (System.nanoTime() - began) / 1e9;

        place.await(change, Phase.Applied);
        place.awaitCleanEnd(change);
        return seconds;
    }

    private static String base(TestInstallation place) {
        return Command.of("git", "rev-parse", "main").in(place.repository()).run();
    }
}
