package dev.holdpoint.reconcile;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link Role} to the operator SDK. A reconcile takes steps until one must wait. Each step begins with a {@link Look} at the
 * caches, and reads the API server only if there is more to do than to wait.
 *
 * <p> An expected failure is written to the change's status and becomes a requeue. The SDK retries any other
 * exception, with no limit on the attempts.
 */
@ControllerConfiguration(
        informer = @Informer(itemStore = PrunedItemStore.class),
        generationAwareEventProcessing = false,
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 10, timeUnit = TimeUnit.MINUTES))
@GradualRetry(maxAttempts = -1, initialInterval = 3_000, intervalMultiplier = 2, maxInterval = 300_000)
public final class ChangeReconciler implements Reconciler<InfrastructureChange> {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeReconciler.class);

    /** More than a round has between two waits. After so many, the changes that wait for a thread have their turn. */
    private static final int MAX_STEPS = 16;

    /** Many changes can arrive at once. Reading those that only queue would take the processors from the first one's plan. */
    private static final Duration ARRIVAL = Duration.ofSeconds(10);

    private final boolean following;
    private final Role role;
    private final Changes changes;
    private final SimpleInboundEventSource<InfrastructureChange> wakes = new SimpleInboundEventSource<>("wakes");
    private final EndedChanges atRest = new EndedChanges(Clock.systemUTC());
    private final Set<ResourceID> woken = ConcurrentHashMap.newKeySet();
    private final RunningTasks running = new RunningTasks(System::nanoTime);

    private final StepFailures failures;
    private volatile Supplier<Stream<InfrastructureChange>> known = Stream::empty;
    private volatile Predicate<ResourceID> cached = any -> true;

    public ChangeReconciler(Role role, Changes changes) {
        this(role, changes, false);
    }

    private ChangeReconciler(Role role, Changes changes, boolean following) {
        this.following = following;
        this.role = role;
        this.failures = new StepFailures(role);
        this.changes = changes;
    }

    /** For a role whose work begins after the operator's. It reads a new change only once that has its turn, or is a few seconds old. */
    public static ChangeReconciler following(Role role, Changes changes) {
        return new ChangeReconciler(role, changes, true);
    }

    @Override
    public List<EventSource<?, InfrastructureChange>> prepareEventSources(
            EventSourceContext<InfrastructureChange> context) {
        known = () -> context.getPrimaryCache().list();
        cached = id -> context.getPrimaryCache().get(id).isPresent();
        changes.useIndex(known);
        return List.of(wakes);
    }

    /** Looks at a change soon. */
    public void wake(String namespace, String name) {
        ResourceID id = new ResourceID(name, namespace);
        if (cached.test(id)) {
            woken.add(id);
        }
        wakes.propagateEvent(id);
    }

    /** Reads changes, and finds them with the help of this reconciler's informer. */
    public Changes changes() {
        return changes;
    }

    /** The reconciles that are running now. */
    public RunningTasks running() {
        return running;
    }

    /** Whether its end is recorded and cleaned up, so that what moves elsewhere does not concern it. */
    public boolean isOver(InfrastructureChange change) {
        return atRest.has(change);
    }

    /** False for a change that ended long ago and was not updated since. As a filter, this spares the SDK thousands of empty reconciles at a start. */
    public boolean needsReconcile(InfrastructureChange change) {
        if (!atRest.isUnchanged(change)) {
            return true;
        }
        atRest.saw(change, RequeueIntervals.OVER);
        return false;
    }

    /** All changes in outline: good enough to wake them, and no list of thousands for every move in Git. */
    public List<InfrastructureChange> known() {
        List<InfrastructureChange> all = known.get().toList();
        atRest.keep(all);
        return all;
    }

    @Override
    public UpdateControl<InfrastructureChange> reconcile(
            InfrastructureChange cached, Context<InfrastructureChange> context) {
        boolean wasWoken = woken.remove(ResourceID.fromResource(cached));
        if (!wasWoken && !needsReconcile(cached)) {
            return UpdateControl.<InfrastructureChange>noUpdate().rescheduleAfter(RequeueIntervals.OVER);
        }
        if (following && isNewInLine(cached)) {
            return UpdateControl.<InfrastructureChange>noUpdate().rescheduleAfter(ARRIVAL);
        }
        String task = "the reconcile of " + StepFailures.nameOf(cached);
        running.begin(task);
        try {
            Duration again = step(cached);
            for (int steps = 1; steps < MAX_STEPS && again.equals(RequeueIntervals.AT_ONCE); steps++) {
                running.begin(task);
                again = step(cached);
            }
            return UpdateControl.<InfrastructureChange>noUpdate().rescheduleAfter(again);
        } finally {
            running.end(task);
        }
    }

    private static boolean isNewInLine(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        boolean inLine = status == null
                || (status.phase == Phase.Pending && status.queue != null && status.queue.position != null);
        String created = change.getMetadata().getCreationTimestamp();
        return inLine
                && created != null
                && Duration.between(Instant.parse(created), Instant.now()).abs().compareTo(ARRIVAL) < 0;
    }

    /** Reads the change, takes its next step, and returns the delay until the one after that. */
    public Duration step(InfrastructureChange cached) {
        boolean wasOver = atRest.has(cached);
        // If this attempt fails, the next one must not be skipped.
        atRest.saw(cached, RequeueIntervals.AGAIN);
        // No wake follows once a change is over, so only the API server's facts may say that first.
        Optional<Duration> wait = changes.fromCopies()
                .filter(any -> !failures.isBackingOff(cached))
                .flatMap(copies -> look(copies, cached))
                .filter(delay -> wasOver || !delay.equals(RequeueIntervals.OVER));
        wait.ifPresent(delay -> atRest.saw(cached, delay));
        return wait.orElseGet(() -> afresh(cached));
    }

    /** Empty unless the change only waits. An expected failure is left to the fresh read, which reports it if it is real. */
    private Optional<Duration> look(CachedChanges copies, InfrastructureChange cached) {
        try {
            if (copies.whole(cached).map(role::look).orElse(Look.AFRESH)
                    instanceof Look.Waits(var delay, var rewording)) {
                rewording.ifPresent(StatusWriter.Rewording::write);
                return Optional.of(delay);
            }
        } catch (Unavailable | Stalled | KubernetesClientException | StackOverflowError e) {
            LOG.debug("role={} change={} is read afresh", role.name(), StepFailures.nameOf(cached), e);
        } catch (RuntimeException e) {
            LOG.error(
                    "role={} change={} bug in a look at cached facts; it is read afresh",
                    role.name(),
                    StepFailures.nameOf(cached),
                    e);
        }
        return Optional.empty();
    }

    private Duration afresh(InfrastructureChange cached) {
        Optional<InfrastructureChange> change;
        try {

            change = changes.find(
                    cached.getMetadata().getNamespace(), cached.getMetadata().getName());
        } catch (KubernetesClientException e) {
            return failures.unread(cached, e);
        }
        if (change.isEmpty()) {
            failures.forget(cached);
            // The SDK drops the delay with the deleted change.
            return RequeueIntervals.IDLE;
        }

        Duration again = failures.guard(change.get(), () -> role.reconcile(change.get()));
        atRest.saw(change.get(), again);
        return again;
    }
}
