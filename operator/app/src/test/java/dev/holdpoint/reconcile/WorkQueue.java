package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Schedules one reconciler's changes as the operator SDK does, but by a clock that a test moves. */
final class WorkQueue {
    private final ChangeReconciler reconciler;
    private final Map<String, InfrastructureChange> changes;
    private final Clock clock;
    private final Map<String, Instant> due = new LinkedHashMap<>();

    /** @param changes by name, in place of the informer's cache */
    @SuppressWarnings("unchecked")
    WorkQueue(ChangeReconciler reconciler, Map<String, InfrastructureChange> changes, Clock clock) {
        this.reconciler = reconciler;
        this.changes = changes;
        this.clock = clock;
        var cache = (IndexerResourceCache<InfrastructureChange>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {IndexerResourceCache.class},
                (self, method, arguments) -> method.getName().equals("get")
                        ? Optional.ofNullable(changes.get(((ResourceID) arguments[0]).getName()))
                        : changes.values().stream());
        reconciler
                .prepareEventSources(new EventSourceContext<>(cache, null, null, InfrastructureChange.class))
                .forEach(source -> {
                    source.setEventHandler(
                            event -> wake(event.getRelatedCustomResourceID().getName()));
                    source.start();
                });
    }

    void wake(String name) {
        due.put(name, clock.instant());
    }

    /** Reconciles each change that is due, once. Returns whether there was any. */
    boolean runDue(Consumer<String> afterEach) {
        Instant now = clock.instant();
        List<String> names = due.keySet().stream()
                .filter(name -> !due.get(name).isAfter(now))
                .toList();
        for (String name : names) {
            Duration again = Duration.ofMillis(reconciler
                    .reconcile(changes.get(name), null)
                    .getScheduleDelay()
                    .orElseThrow());
            due.put(name, clock.instant().plus(again.equals(RequeueIntervals.AT_ONCE) ? Duration.ZERO : again));
            afterEach.accept(name);
        }
        return !names.isEmpty();
    }
}
