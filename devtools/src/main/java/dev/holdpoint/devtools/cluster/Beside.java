package dev.holdpoint.devtools.cluster;

import java.util.concurrent.CompletableFuture;

/** Work that does not wait for other work. */
public final class Beside {
    private Beside() {}

    /**
     * Does both at once and returns when both have ended.
     *
     * @throws ClusterTrouble or what else {@code other} failed with at once; what {@code one} failed with after the
     *     other's end
     */
    public static void run(Runnable one, Runnable other) {
        CompletableFuture<Void> running = begin(one);
        try {
            other.run();
        } finally {
            running.exceptionally(failure -> null).join();
        }
        await(running);
    }

    /** Starts the work, and returns an action that waits for its end and throws what it failed with. */
    public static Runnable start(Runnable work) {
        CompletableFuture<Void> running = begin(work);
        return () -> await(running);
    }

    /** Not in the common pool: on two processors it has one thread, and HTTP clients wait for it. */
    private static CompletableFuture<Void> begin(Runnable work) {
        return CompletableFuture.runAsync(work, Thread::startVirtualThread);
    }

    private static void await(CompletableFuture<Void> running) {
        running.exceptionally(failure -> null).join();
        if (running.isCompletedExceptionally()) {
            throw running.exceptionNow() instanceof ClusterTrouble trouble
                    ? trouble
                    : new IllegalStateException(running.exceptionNow());
        }
    }
}
