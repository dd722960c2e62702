package dev.holdpoint.reconcile;

import java.time.Duration;
import java.util.function.Supplier;

/** Runs the workers and timers of {@link ChangeBatches}. */
@FunctionalInterface
public interface BatchRunner {
    /** Each change is a batch of its own. Its reconcile gets the delay, so no timer is needed. */
    BatchRunner INLINE = (delay, task) -> {
        if (delay.isZero()) {
            task.run();
        }
    };

    void after(Duration delay, Runnable task);

    /** Runs one batch where the liveness probe sees it. */
    default <T> T watched(String name, Supplier<T> batch) {
        return batch.get();
    }
}
