package dev.holdpoint.runner;

import dev.holdpoint.core.apply.ApplyProgress;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reports a running apply's progress from a thread of its own. Each report edits the pull request's comment, and forges limit
 * such requests, so the interval doubles up to a maximum. Errors are logged and never reach the apply.
 */
final class ProgressReporter {
    static final Duration FIRST_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(5);

    private final EngineFiles files;
    private final Consumer<ApplyProgress> publish;
    private final PrintStream log;
    private final CountDownLatch stopped = new CountDownLatch(1);

    ProgressReporter(EngineFiles files, Consumer<ApplyProgress> publish, PrintStream log) {
        this.files = files;
        this.publish = publish;
        this.log = log;
    }

    void start(Duration firstInterval) {
        Thread.ofPlatform().daemon().name("progress").start(() -> run(firstInterval));
    }

    /** Does not wait for a report under way: the gate drops a report once the outcome is written. */
    void stop() {
        stopped.countDown();
    }

    /** The progress after the engine has exited; empty if there is none to show. */
    Optional<ApplyProgress> last() {
        return read(true);
    }

    static Duration next(Duration interval) {
        Duration twice = interval.multipliedBy(2);
        return twice.compareTo(LONGEST_INTERVAL) < 0 ? twice : LONGEST_INTERVAL;
    }

    private void run(Duration firstInterval) {
        Optional<ApplyProgress> published = Optional.empty();
        try {
            for (Duration interval = firstInterval;
                    !stopped.await(interval.toMillis(), TimeUnit.MILLISECONDS);
                    interval = next(interval)) {
                Optional<ApplyProgress> now = read(false);
                if (now.isPresent() && !now.equals(published) && published(now.get())) {
                    published = now;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean published(ApplyProgress progress) {
        log.println(PodLogText.of(progress));
        try {
            publish.accept(progress);
            return true;
        } catch (RuntimeException e) {
            log.println("Cannot report progress; the apply goes on: " + e.getMessage());
            return false;
        }
    }

    private Optional<ApplyProgress> read(boolean ended) {
        try {
            return files.progress(ended)
                    .filter(progress -> !progress.resources().isEmpty());
        } catch (RuntimeException e) {
            log.println("Cannot read the progress: " + e.getMessage());
            return Optional.empty();
        }
    }
}
