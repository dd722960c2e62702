package dev.holdpoint.e2e.path;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** What was killed when, and what became of it: a table in {@code e2e/target/crash-report.md}, rewritten after each kill. */
final class CrashReport {
    private static final Path FILE = Path.of("target", "crash-report.md");

    private final Instant started = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final int possible;
    private final List<Row> rows = new ArrayList<>();

    CrashReport(int possible) {
        this.possible = possible;
    }

    /**
     * One kill.
     *
     * @param phase that the change stood in at that instant; one that passes quickly may be over
     * @param hit processes or pods; 0 when all had ended before the kill came
     * @param ended phase and outcome, or why the test failed
     */
    record Row(Moment moment, Victim victim, String phase, int hit, String ended, String said, Duration took) {
        private String text() {
            return "| " + word(moment) + " | " + word(victim) + " | " + phase + " | " + hit + " | " + ended + " | "
                    + said.replace("|", "\\|").replace("\n", " ") + " | " + took.toSeconds() + " s |";
        }

        private static String word(Enum<?> name) {
            return name.name().toLowerCase(java.util.Locale.ROOT).replace('_', ' ');
        }
    }

    /** Kills at several places are played side by side. */
    synchronized void add(Row row) {
        rows.add(row);
        List<String> lines = new ArrayList<>(List.of(
                "# Kills on the path",
                "",
                "Written by the crash tests, started " + started
                        + ", "
                        + rows.size() + " of " + possible
                        + " kills, "
                        + rows.stream().filter(each -> each.hit() == 0).count()
                        + " of them too late to hit anybody. Each is one change of its own on a real cluster with real pods, or one of many"
                        + " deaths on the way of one change; after each change it was"
                        + " checked that the order was claimed at most once, that the state is no older than before, kept"
                        + " its lineage and holds each thing at most once, that the lock is free, that the ledger"
                        + " verifies, and that a change that failed says what was done and that its requester goes on.",
                "",
                "| at | killed (`kill -9`, or evicted) | phase then | hit | ended | said | took |",
                "|---|---|---|---|---|---|---|"));
        rows.forEach(each -> lines.add(each.text()));
        try {
            Files.createDirectories(FILE.getParent());
            Files.write(FILE, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
