package dev.holdpoint.ports;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs independent requests at the same time, so that a distant server costs one round trip for all. */
public final class Concurrently {
    private static final int PREFETCH_SECONDS = 2;
    private static final Executor THREADS =
            task -> Thread.ofPlatform().daemon().name("read").start(task);

    private Concurrently() {}

    /** Starts a request. The result waits for it, and throws what it threw. */
    public static <T> Supplier<T> start(Supplier<T> request) {
        CompletableFuture<T> running = CompletableFuture.supplyAsync(request, THREADS);
        return () -> result(running);
    }

    public static <T> T result(CompletableFuture<T> running) {
        try {
            return running.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /**
     * Starts reads whose results are cached, and waits briefly for all. The code that needs a result waits for a slow read, and repeats and
     * reports a failed one.
     */
    public static void prefetch(List<Runnable> reads) {
        CompletableFuture.allOf(reads.stream()
                        .map(read -> CompletableFuture.runAsync(read, THREADS))
                        .toArray(CompletableFuture<?>[]::new))
                .exceptionally(failure -> null)
                .completeOnTimeout(null, PREFETCH_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
