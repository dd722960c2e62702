package dev.holdpoint.app.process;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts the process when a thread dies of an {@link Error}, so that Kubernetes restarts it. Otherwise the other threads
 * would continue and the probes would pass, while the dead thread's work stayed undone.
 */
public final class FatalErrorHandler implements Thread.UncaughtExceptionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(FatalErrorHandler.class);

    /** As {@code -XX:+ExitOnOutOfMemoryError} has it. */
    private static final int CODE = 3;

    @Override
    public void uncaughtException(Thread thread, Throwable why) {
        LOG.error("thread={} died", thread.getName(), why);
        if (why instanceof Error) {
            Runtime.getRuntime().halt(CODE);
        }
    }
}
