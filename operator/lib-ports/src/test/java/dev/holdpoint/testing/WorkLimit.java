package dev.holdpoint.testing;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Bounds work by the bytes that it allocates, which do not depend on the machine's speed or load. */
public final class WorkLimit {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int LOOK_MS = 20;

    /** The most that one usual input may allocate. */
    private static final long BYTES = 1L << 30;

    /** Ends a hang that allocates nothing, such as a backtracking pattern. In nanoseconds of processor time. */
    private static final long HANG = 60_000_000_000L;

    private WorkLimit() {}

    /**
     * The answer of a task that runs on a thread of its own. A task that exceeds the limit is left
     * behind, and fails the test with the place where it was.
     */
    public static <T> T within(Callable<T> task) {
        return within(1, task);
    }

    /** @param inputs how many times as large as a usual input this one is */
    public static <T> T within(int inputs, Callable<T> task) {
        FutureTask<T> future = new FutureTask<>(() -> {
            T answer = task.call();
            check(Thread.currentThread(), inputs);
            return answer;
        });
        Thread worker = Thread.ofPlatform().daemon().start(future);
        try {
            while (worker.isAlive()) {
                worker.join(LOOK_MS);
                check(worker, inputs);
            }
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        } catch (ExecutionException e) {
            throw new AssertionError("it broke: " + e.getCause(), e.getCause());
        }
    }

    private static void check(Thread worker, int inputs) {
        long bytes = THREADS.getThreadAllocatedBytes(worker.threadId());
        boolean hangs = THREADS.getThreadCpuTime(worker.threadId()) > inputs * HANG;
        if (hangs || bytes > inputs * BYTES) {
            throw new AssertionError((hangs ? "hangs" : "allocated " + (bytes >> 20) + " MiB") + ", in "
                    + Arrays.stream(worker.getStackTrace())
                            .filter(frame -> frame.getClassName().startsWith("dev.holdpoint"))
                            .limit(5)
                            .toList());
        }
    }
}
