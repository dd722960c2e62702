package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Pages;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the storage that all plans use. The total is recounted at most twice a minute, and plans that this process
 * stores in between are added; nothing else stores plans. A stale total is therefore never too small, and a plan that
 * fits under it need not wait for a recount.
 */
final class PlanQuota {
    private static final Logger LOG = LoggerFactory.getLogger(PlanQuota.class);
    private static final Duration FRESH = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final PlanShare share;
    private final Clock clock;
    private final Executor beside;
    private long taken;
    private Instant counted = Instant.EPOCH;

    /** All that this process ever stored. */
    private long stored;

    /** @param beside counts while nobody waits */
    PlanQuota(KubernetesClient client, PlanShare share, Clock clock, Executor beside) {
        this.client = client;
        this.share = share;
        this.clock = clock;
        this.beside = beside;
    }

    /** See {@link PlanShare#problem}. */
    synchronized Optional<String> problem(long more) {
        Instant now = clock.instant();
        if (now.isAfter(counted.plus(FRESH))) {
            if (counted.equals(Instant.EPOCH) || share.problem(taken, more).isPresent()) {
                count();
            } else {
                beside.execute(this::countBeside);
            }
            counted = now;
        }
        return share.problem(taken, more);
    }

    synchronized void took(InfrastructurePlan plan) {
        taken += size(plan);
        stored += size(plan);
    }

    private void countBeside() {
        try {
            count();
        } catch (Unavailable | Stalled e) {
            LOG.warn("plans not counted, the last count stands: {}", e.getMessage());
        }
    }

    private void count() {
        long before = stored();
        long sum = KubeFailure.of("count the plans", this::sum);
        counted(sum, before);
    }

    private synchronized long stored() {
        return stored;
    }

    /** What was stored while the others were counted may be among them or not: it counts twice rather than never. */
    private synchronized void counted(long sum, long before) {
        taken = sum + stored - before;
    }

    private long sum() {
        long[] sum = new long[1];
        Pages.each(
                (ListOptions page) -> client.resources(InfrastructurePlan.class)
                        .inNamespace(Namespaces.STATE)
                        .list(page),
                plan -> {
                    // One that somebody's finalizer keeps has no bytes any more.
                    sum[0] += plan.isMarkedForDeletion() ? 0 : size(plan);
                });
        return sum[0];
    }

    private static long size(InfrastructurePlan plan) {
        PlanSpec spec = plan.getSpec();
        long lock = spec.lockFile == null ? 0 : spec.lockFile.length();
        return spec.size + lock + StorageUsage.OBJECT * (1 + spec.secrets.size());
    }
}
