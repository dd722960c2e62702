package dev.holdpoint.ports;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Runs independent requests at the same time, so that a distant server costs one round trip for all. */
public final class Concurrently {
    private Concurrently() {}

    /** Starts a request. The result waits for it, and throws what it threw. */
    public static <T> Supplier<T> start(Supplier<T> request) {
        CompletableFuture<T> running = CompletableFuture.supplyAsync(
                request, task -> Thread.ofPlatform().daemon().name("read").start(task));
        return () -> result(running);
    }

    public static <T> T result(CompletableFuture<T> running) {
        try {
            return running.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Runs reads whose results are cached, and waits for all. A read that fails is repeated, and reported, by the code that needs it. */
    public static void prefetch(List<Runnable> reads) {
        reads.stream().map(read -> start(() -> succeeds(read))).toList().forEach(Supplier::get);
    }

    private static boolean succeeds(Runnable read) {
        try {
            read.run();
            return true;
        } catch (Unavailable | Stalled e) {
            return false;
        }
    }
}
