package dev.holdpoint.runner.transport;

import com.sun.net.httpserver.HttpExchange;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Hangs up on a peer that stops in the middle. A node that is lost says nothing any more, and TCP alone would keep its place
 * among the bodies that are read for hours.
 */
final class ReadDeadline {
    private final CountDownLatch read = new CountDownLatch(1);

    /** Runs from now on. */
    ReadDeadline(HttpExchange exchange, Duration most) {
        Thread.ofVirtual().start(() -> {
            try {
                if (!read.await(most.toMillis(), TimeUnit.MILLISECONDS)) {
                    exchange.close();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** All was read, or nobody wants the rest. */
    void over() {
        read.countDown();
    }
}
