package dev.holdpoint.runner;

import dev.holdpoint.ports.Sleeper;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunClient;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Calls the role that started the run, retrying up to a time limit. All calls are safe to repeat. */
final class RetryingRunClient {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    private final RunClient line;
    private final Duration patience;
    private final PrintStream log;
    private final Sleeper sleeper;

    RetryingRunClient(RunClient line, Duration patience, PrintStream log) {
        this(line, patience, log, Sleeper.REAL);
    }

    RetryingRunClient(RunClient line, Duration patience, PrintStream log, Sleeper sleeper) {
        this.sleeper = sleeper;
        this.line = line;
        this.patience = patience;
        this.log = log;
    }

    /** The same with no more patience than this. */
    RetryingRunClient within(Duration limit) {
        return new RetryingRunClient(line, limit.compareTo(patience) < 0 ? limit : patience, log, sleeper);
    }

    /** Asks what to do. */
    Optional<Assignment> assignment() {
        return patiently(line::assignment);
    }

    /** Hands over; true when nothing is left to be done about it. */
    boolean deliver(Delivery delivery) {
        try {
            Receipt receipt = patiently(() -> line.deliver(delivery));
            log.println(PodLogText.of(receipt));
            return true;
        } catch (Unavailable | Stalled e) {
            log.println("Cannot deliver the run's result: " + e.getMessage());
            return false;
        }
    }

    /** Repeats what time may heal. */
    <T> T patiently(Supplier<T> call) {
        long end = sleeper.nanoTime() + patience.toNanos();
        Duration pause = FIRST_PAUSE;
        while (true) {
            try {
                return call.get();
            } catch (Unavailable e) {
                if (sleeper.nanoTime() + pause.toNanos() > end) {
                    throw e;
                }
            }
            sleep(pause);
            pause = pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : LONGEST_PAUSE;
        }
    }

    /** Repeats also what an administrator would have to heal: an API server that has just started denies for a moment. */
    <T> T stubbornly(Supplier<T> call) {
        return patiently(() -> {
            try {
                return call.get();
            } catch (Stalled e) {
                throw new Unavailable(e.getMessage(), e);
            }
        });
    }

    private void sleep(Duration pause) {
        try {
            sleeper.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while waiting for the operator or attestor that started this run", e);
        }
    }
}
