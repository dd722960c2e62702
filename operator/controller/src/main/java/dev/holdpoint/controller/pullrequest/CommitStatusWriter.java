package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.BoundedCache;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Sets each pull request's commit statuses one at a time, because its progress and its merge run in different threads. Thread-safe. */
final class CommitStatusWriter {
    private final BoundedCache<Last> written = new BoundedCache<>();

    /** After a restart, a status is set once more, which is harmless. */
    private static final class Last {
        final ReentrantLock lock = new ReentrantLock();
        List<Object> content = List.of();
        boolean green;
    }

    /** @param outdated asked before a green status is replaced, since the merge may have just set that */
    void set(String pull, String commit, Forge.CommitStatus status, BooleanSupplier outdated, Runnable request) {
        Last last = of(pull);
        last.lock.lock();
        try {
            if (!last.content.equals(List.of(commit, status)) && !(last.green && outdated.getAsBoolean())) {
                request.run();
                last.content = List.of(commit, status);
                last.green = status.state() == Forge.CommitStatus.State.SUCCESS;
            }
        } finally {
            last.lock.unlock();
        }
    }

    private synchronized Last of(String pull) {
        Last last = written.get(pull).orElseGet(Last::new);
        written.put(pull, last);
        return last;
    }
}
