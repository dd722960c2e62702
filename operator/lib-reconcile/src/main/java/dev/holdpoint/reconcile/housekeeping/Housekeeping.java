package dev.holdpoint.reconcile.housekeeping;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a role's background tasks in order. A task that fails is retried in the next cycle and does not block the
 * others.
 */
public record Housekeeping(List<Task> all) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

    /** @param name for the log */
    public record Task(String name, Runnable work) {}

    /** In the order in which they are done. */
    public static Housekeeping of(Task... housekeeping) {
        return new Housekeeping(List.of(housekeeping));
    }

    @Override
    public void run() {
        for (Task task : all) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            run(task);
        }
    }

    private static void run(Task task) {
        try {
            task.work().run();
        } catch (Unavailable | Stalled | KubernetesClientException e) {
            LOG.warn("task={} not done: {}", task.name(), e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("task={} bug", task.name(), e);
        }
    }
}
