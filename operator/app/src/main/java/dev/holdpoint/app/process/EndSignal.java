package dev.holdpoint.app.process;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Graceful shutdown for a long-running role. The JVM halts as soon as its hooks return, whatever is still being
 * written, so the hook waits for the role to close.
 */
public final class EndSignal implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EndSignal.class);

    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Comes when the kubelet ends the pod.
     *
     * @param grace for closing; less than {@code terminationGracePeriodSeconds}, after which the kubelet kills
     */
    public static EndSignal within(Duration grace) {
        EndSignal signal = new EndSignal();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> signal.end(grace)));
        return signal;
    }

    /** Asks the role to end, and waits until it has. */
    void end(Duration grace) {
        asked.countDown();
        try {
            if (!closed.await(grace.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("not closed within {} s; what is still under way is cut off", grace.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public void await() throws InterruptedException {
        asked.await();
    }

    /** True if the role is to end; false after that time. */
    public boolean await(Duration most) throws InterruptedException {
        return asked.await(most.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The role has closed all that it had open. */
    @Override
    public void close() {
        closed.countDown();
    }
}
