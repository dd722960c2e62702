package dev.holdpoint.attestor.backend;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.backend.BackendStatus;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.housekeeping.Housekeeping;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * The periodic task that writes each final state back, and looks at the backends of idle stacks. It finds work in the
 * informers' caches, and does it in the background, one stack of a bucket at a time.
 */
public final class BackendSchedule implements Runnable {
    /** A lost lock or a foreign write on an idle stack is noticed within this time. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    private static final Duration RETRY = Duration.ofSeconds(15);

    private final Lister lister;
    private final BackendKeeper keeper;
    private final Clock steady;
    private final Executor background;

    /** By stack. */
    private final Map<String, Visit> visits = new ConcurrentHashMap<>();

    private final Set<String> busyBuckets = ConcurrentHashMap.newKeySet();
    private Map<String, Boolean> exported = Map.of();

    /** @param facts a change in any of them makes the stack due at once */
    private record Visit(List<?> facts, Instant next) {}

    /** @param background must not run one bucket's task behind another's, because a store may hang */
    public BackendSchedule(Lister lister, BackendKeeper keeper, Clock steady, Executor background) {
        this.lister = lister;
        this.keeper = keeper;
        this.steady = steady;
        this.background = background;
    }

    @Override
    public void run() {
        Map<String, List<Housekeeping.Task>> due = new HashMap<>();
        Map<String, Boolean> held = new HashMap<>();
        for (InfrastructureStack stack : lister.list(InfrastructureStack.class)) {
            String name = stack.getMetadata().getName();
            Optional<Condition> condition = CopyHealth.condition(stack, BackendStatus.CONDITION);
            if (stack.getSpec().backend == null) {
                visits.remove(name);
                condition.ifPresent(stale -> keeper.forget(name));
                continue;
            }
            condition.ifPresent(it -> held.put(name, !it.getStatus().equals("True")));
            lister.find(StackState.class, name)
                    .map(state -> facts(stack, state))
                    .filter(facts -> isDue(name, facts))
                    .ifPresent(facts -> due.computeIfAbsent(bucket(stack.getSpec()), any -> new ArrayList<>())
                            .add(new Housekeeping.Task("backend of " + name, () -> visit(name, facts))));
        }
        if (!held.equals(exported)) {
            exported = held;
            Telemetry.get().heldBackends(held);
        }
        due.forEach(this::start);
    }

    /** Leaves out the states that an apply stores under its lock. */
    private static List<?> facts(InfrastructureStack stack, StackState state) {
        StateView view = new StateView(state);
        return List.of(
                stack.getSpec().version,
                StackCheck.backendDenied(stack, stack.getSpec().version),
                LedgerHeads.of(state),
                view.lastOrder(),
                view.current().filter(any -> view.lock().isEmpty()).map(version -> version.digest));
    }

    /** Unchecked, because it only groups the work. */
    private static String bucket(StackSpec stack) {
        return stack.backend.config.stream()
                .filter(argument -> argument.name.equals("bucket"))
                .map(argument -> argument.value)
                .findFirst()
                .orElse("");
    }

    private boolean isDue(String stack, List<?> facts) {
        Visit last = visits.get(stack);
        return last == null || !last.facts().equals(facts) || !steady.instant().isBefore(last.next());
    }

    private void start(String bucket, List<Housekeeping.Task> tasks) {
        if (busyBuckets.add(bucket)) {
            background.execute(() -> {
                try {
                    new Housekeeping(tasks).run();
                } finally {
                    busyBuckets.remove(bucket);
                }
            });
        }
    }

    private void visit(String stack, List<?> facts) {
        boolean settled = false;
        try {
            settled = keeper.keep(stack, Optional.empty(), Optional.empty())
                    .seen()
                    .isPresent();
        } finally {
            visits.put(stack, new Visit(facts, steady.instant().plus(settled ? IDLE : RETRY)));
        }
    }
}
