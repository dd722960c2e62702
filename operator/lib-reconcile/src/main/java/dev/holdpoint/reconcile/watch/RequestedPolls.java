package dev.holdpoint.reconcile.watch;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a poll in the background on request, at most once a second. */
final class RequestedPolls {
    private static final Logger LOG = LoggerFactory.getLogger(RequestedPolls.class);

    private final Runnable poll;
    private final AtomicBoolean requested = new AtomicBoolean();
    private final Lock running = new ReentrantLock();

    private volatile boolean fresh;

    RequestedPolls(Runnable poll) {
        this.poll = poll;
    }

    /** Whether a requested poll has ended within the last second. */
    boolean isFresh() {
        return fresh;
    }

    void request() {
        if (!requested.getAndSet(true)) {
            Thread.startVirtualThread(this::run);
        }
    }

    private void run() {
        running.lock();
        try {
            requested.set(false);
            poll.run();
            fresh = true;
            Thread.sleep(Duration.ofSeconds(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("forge poll bug", e);
        } finally {
            fresh = false;
            running.unlock();
        }
    }
}
