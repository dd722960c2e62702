package dev.holdpoint.app.roles;

import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The SDK's reconcile threads. Its own pool keeps all fifty for good, with their stacks and buffers. */
final class ReconcileThreads {
    private static final int IDLE_SECONDS = 20;

    private ReconcileThreads() {}

    /**
     * As many threads as the SDK's pool has, but idle ones end. They work only in the leader, which the SDK announces too early.
     * They are daemons, so that those of a standby do not keep it from exiting.
     */
    static ExecutorService pool(LeaderElection election) {
        int size = ConfigurationService.DEFAULT_RECONCILIATION_THREADS_NUMBER;
        ThreadFactory threads =
                Thread.ofPlatform().daemon().name("reconcile-", 1).factory();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                size,
                size,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                work -> threads.newThread(() -> {
                    election.awaitElected();
                    work.run();
                }));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
