package dev.holdpoint.git;

import dev.holdpoint.ports.Concurrently;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Shares one execution of a read among all callers that arrived before it began. No caller gets a result older than its
 * call, and fifty concurrent callers cause two reads instead of fifty. Thread-safe.
 */
final class SingleFlight<T> {
    private final ReentrantLock looking = new ReentrantLock();
    private CompletableFuture<T> next;

    /** Returns what this look or another one saw that began after this call; throws what it threw. */
    T look(Supplier<T> look) {
        CompletableFuture<T> mine;
        boolean leads;
        synchronized (this) {
            leads = next == null;
            if (leads) {
                next = new CompletableFuture<>();
            }
            mine = next;
        }
        if (leads) {
            lead(mine, look);
        }
        return Concurrently.result(mine);
    }

    private void lead(CompletableFuture<T> mine, Supplier<T> look) {
        looking.lock();
        try {
            synchronized (this) {
                // Whoever asks from now on wants to know what is so later.
                next = null;
            }
            mine.complete(look.get());
        } catch (RuntimeException | Error e) {
            mine.completeExceptionally(e);
        } finally {
            looking.unlock();
        }
    }
}
