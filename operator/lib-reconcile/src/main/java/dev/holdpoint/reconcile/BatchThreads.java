package dev.holdpoint.reconcile;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs batches on platform threads, because JGit blocks inside {@code synchronized}. */
public record BatchThreads(RunningTasks running) implements BatchRunner {
    @Override
    public void after(Duration delay, Runnable task) {
        CompletableFuture.delayedExecutor(
                        delay.toMillis(),
                        TimeUnit.MILLISECONDS,
                        it -> Thread.ofPlatform().daemon().name("batch").start(it))
                .execute(task);
    }

    @Override
    public <T> T watched(String name, Supplier<T> batch) {
        running.begin(name);
        try {
            return batch.get();
        } finally {
            running.end(name);
        }
    }
}
