package dev.holdpoint.runner.transport;

import com.sun.net.httpserver.HttpExchange;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Closes the connection of a peer that stops in the middle of a request body. A lost node sends nothing more, and with
 * TCP timeouts alone it would keep its share of the {@link BodyLimiter} for hours.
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
