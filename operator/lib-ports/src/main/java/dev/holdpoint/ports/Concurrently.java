package dev.holdpoint.ports;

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
}
