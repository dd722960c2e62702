package dev.holdpoint.app.roles;

import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures the operator SDK's leader election for a role, and adds two features that it lacks. The SDK checks its renew
 * deadline only between requests, so a request that hangs would let a leader outlive its Lease; this class watches the renewals
 * as an HTTP interceptor. The SDK also never releases the Lease, so each upgrade would wait for it to expire.
 *
 * <p>A replica counts as elected only once it has written the Lease. A restarted container reads its own name
 * there, and the standby can still win the write.
 */
final class LeaderElection implements Interceptor {
    static final Duration LEASE = Duration.ofSeconds(15);
    static final Duration RENEW_DEADLINE = Duration.ofSeconds(12);

    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

    private final String lease;
    private final String identity;
    private final LongSupplier nanos;

    private final CompletableFuture<Void> elected = new CompletableFuture<>();
    private volatile boolean deposed;
    private volatile long renewed;

    /** When the Lease was last requested. Each renewal starts with that request, and the Lease counts from then. */
    private volatile long requested;

    /**
     * @param identity the pod's name, so that a restarted container resumes its own Lease at once
     * @param nanos as {@link System#nanoTime}
     */
    LeaderElection(String role, String identity, LongSupplier nanos) {
        this.lease = "holdpoint-" + role;
        this.identity = identity;
        this.nanos = nanos;
        this.requested = nanos.getAsLong();
    }

    LeaderElectionConfiguration configuration() {
        return LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(lease)
                .withLeaseNamespace(Namespaces.SYSTEM)
                .withIdentity(identity)
                .withLeaseDuration(LEASE)
                .withRenewDeadline(RENEW_DEADLINE)
                .withRetryPeriod(RETRY)
                .withLeaderCallbacks(new LeaderCallbacks(() -> {}, () -> deposed = true, leader -> {}))
                // The SDK's System.exit would block an orderly shutdown. The role exits when problem() has one.
                .withExitOnStopLeading(false)
                .build();
    }

    /** Blocks until this process has become the leader. */
    void awaitElected() {
        elected.join();
    }

    /** Whether this process has become the leader. It stays true when the Lease is lost. */
    boolean isElected() {
        return elected.isDone();
    }

    /** Why this process must stop at once; empty for a standby, and for a leader whose Lease is valid. */
    Optional<String> problem() {
        if (isElected() && nanos.getAsLong() - renewed > RENEW_DEADLINE.toNanos()) {
            return Optional.of("could not renew the Lease " + lease + " for " + RENEW_DEADLINE.toSeconds() + " s");
        }
        return deposed ? Optional.of("lost the Lease " + lease) : Optional.empty();
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (request.method().equals("GET") && isForLease(request)) {
            requested = nanos.getAsLong();
        }
    }

    private boolean isForLease(HttpRequest request) {
        return request.uri().getPath().endsWith("/leases/" + lease);
    }

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        if (response.isSuccessful() && !request.method().equals("GET") && isForLease(request)) {
            renewed = requested;
            elected.complete(null);
        }
    }

    /** Lets a standby take over without waiting. Call it after all work has stopped. */
    void release(KubernetesClient client) {
        try {
            Lease held = client.leases()
                    .inNamespace(Namespaces.SYSTEM)
                    .withName(lease)
                    .get();
            if (held != null && identity.equals(held.getSpec().getHolderIdentity())) {
                held.getSpec().setHolderIdentity("");
                held.getSpec().setLeaseDurationSeconds(1);
                client.resource(held).update();
            }
        } catch (KubernetesClientException e) {
            LOG.warn("lease={} not released, and expires within {} s: {}", lease, LEASE.toSeconds(), e.getMessage());
        }
    }
}
