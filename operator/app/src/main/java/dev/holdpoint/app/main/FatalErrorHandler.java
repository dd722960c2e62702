package dev.holdpoint.app.main;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a role of which a thread died by an {@link Error}: the others would go on, probes would say that all is well, and what
 * that thread did would be done by nobody. Kubernetes starts the role again.
 */
final class FatalErrorHandler implements Thread.UncaughtExceptionHandler {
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
