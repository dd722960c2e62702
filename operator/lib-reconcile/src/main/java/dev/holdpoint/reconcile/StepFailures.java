package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeIds;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the expected failures of a role's steps to the change's status, and turns them into a delay that grows. */
public final class StepFailures {
    private static final Logger LOG = LoggerFactory.getLogger(StepFailures.class);

    /** An admission policy says Forbidden, a rule or a limit of the kind itself says Unprocessable Content (RFC 9110, 15.5.21). */
    private static final Set<Integer> REFUSALS = Set.of(HttpURLConnection.HTTP_FORBIDDEN, 422);

    private final Role role;
    private final Backoff patience = new Backoff();

    public StepFailures(Role role) {
        this.role = role;
    }

    /** As {@link #guard}, for a step of a batch, whose bug must not stop the other changes. */
    public Duration isolate(InfrastructureChange change, Supplier<Duration> step) {
        try {
            return guard(change, step);
        } catch (RuntimeException e) {
            LOG.error("role={} change={} bug", role.name(), nameOf(change), e);
            return patience.after(nameOf(change));
        }
    }

    Duration unread(InfrastructureChange change, KubernetesClientException failure) {
        LOG.warn("role={} change={} not read: {}", role.name(), nameOf(change), failure.getMessage());
        return patience.after(nameOf(change));
    }

    boolean isBackingOff(InfrastructureChange change) {
        return patience.has(nameOf(change));
    }

    void forget(InfrastructureChange change) {
        patience.reset(nameOf(change));
    }

    Duration guard(InfrastructureChange change, Supplier<Duration> step) {
        try {
            Duration again = step.get();
            patience.reset(nameOf(change));
            return again;
        } catch (Unavailable e) {
            Optional<Duration> soon = e instanceof Lagging ? patience.afterLag(nameOf(change)) : Optional.empty();
            if (soon.isPresent()) {
                return soon.get();
            }
            say(change, e.getMessage(), false);
            return patience.after(nameOf(change));
        } catch (Stalled e) {
            say(change, e.getMessage(), true);
            return patience.after(nameOf(change));
        } catch (StackOverflowError e) {
            // Fail only this reconcile: a restarted role would meet the same change again.
            say(change, "something of it is nested too deeply to be looked at", true);
            return RequeueIntervals.IDLE;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return RequeueIntervals.AT_ONCE;
            }
            LOG.warn("role={} change={} api={} {}", role.name(), nameOf(change), e.getCode(), e.getMessage());
            if (REFUSALS.contains(e.getCode())) {
                // Asked again it says the same; who looks at the change must see that it does not move and why.
                say(change, "the API server denies what comes next: " + reason(e), true);
            }
            return patience.after(nameOf(change));
        }
    }

    private void say(InfrastructureChange change, String why, boolean administrator) {
        LOG.warn(
                "role={} change={} {}={}", role.name(), nameOf(change), administrator ? "stalled" : "unavailable", why);
        try {
            role.trouble(change, why, administrator);
        } catch (KubernetesClientException e) {
            LOG.warn("role={} change={} status not written: {}", role.name(), nameOf(change), e.getMessage());
        }
    }

    private static String reason(KubernetesClientException e) {
        return e.getStatus() == null || e.getStatus().getMessage() == null
                ? e.getMessage()
                : e.getStatus().getMessage();
    }

    static String nameOf(InfrastructureChange change) {
        return ChangeIds.of(change).toString();
    }
}
