package dev.holdpoint.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Bounds work by the processor time that it takes, which no other build on the same machine can spend. */
public final class TimeLimit {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int LOOK_MS = 20;

    /** Seconds that anything which somebody else wrote may take, whatever it is. */
    private static final int SECONDS = 2;

    private TimeLimit() {}

    /**
     * The answer of a task that runs on a thread of its own. One that takes more than two seconds of processor time is left
     * behind, and fails the test with the place where it was.
     */
    public static <T> T within(Callable<T> task) {
        return within(1, task);
    }

    /** @param inputs how many times as large as a usual input this one is */
    public static <T> T within(int inputs, Callable<T> task) {
        int most = inputs * SECONDS;
        FutureTask<T> future = new FutureTask<>(task);
        Thread worker = Thread.ofPlatform().daemon().start(future);
        try {
            while (worker.isAlive()) {
                worker.join(LOOK_MS);
                if (THREADS.getThreadCpuTime(worker.threadId()) > most * 1_000_000_000L) {
                    throw new AssertionError("more than " + most + " s of processor time, in "
                            + Arrays.stream(worker.getStackTrace())
                                    .filter(frame -> frame.getClassName().startsWith("dev.holdpoint"))
                                    .limit(5)
                                    .toList());
                }
            }
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        } catch (ExecutionException e) {
            throw new AssertionError("it broke: " + e.getCause(), e.getCause());
        }
    }
}
