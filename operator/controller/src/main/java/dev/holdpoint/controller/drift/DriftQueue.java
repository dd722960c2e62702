package dev.holdpoint.controller.drift;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.flow.DriftSchedule;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Chooses the stack to check next, from the informers alone: the one that has been due longest and is in no change's way. */
final class DriftQueue {
    /** Between two checks, so that stacks that became due during an outage are not planned back to back. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** After this long a check no longer yields to other stacks' changes, or a busy installation would never be checked. */
    private static final Duration LONGEST_YIELD = Duration.ofHours(1);

    private static final Duration POSTPONEMENT = Duration.ofSeconds(30);
    private static final int MAX_POSTPONEMENTS = 3;

    private final Lister lister;
    private final Changes changes;
    private final Clock clock;
    private final Clock steady;
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();
    private Instant pausedUntil = Instant.MIN;

    private record Waiting(Instant since, Instant notBefore, int postponements) {}

    DriftQueue(Lister lister, Changes changes, Clock clock, Clock steady) {
        this.lister = lister;
        this.changes = changes;
        this.clock = clock;
        this.steady = steady;
    }

    Optional<InfrastructureStack> next() {
        Instant now = steady.instant();
        Map<String, InfrastructureStack> due = new LinkedHashMap<>();
        lister.list(InfrastructureStack.class).stream()
                .filter(this::isDue)
                .forEach(stack -> due.put(stack.getMetadata().getName(), stack));
        waiting.keySet().retainAll(due.keySet());
        due.keySet().forEach(name -> waiting.putIfAbsent(name, new Waiting(now, now, 0)));
        if (due.isEmpty() || now.isBefore(pausedUntil)) {
            return Optional.empty();
        }
        Activity activity = activity();
        return waiting.keySet().stream()
                .filter(name -> !now.isBefore(waiting.get(name).notBefore()) && !mustYield(name, activity))
                .findFirst()
                .map(due::get);
    }

    /** New settings are checked at once, and so is an apply that may have corrected the drift or the failure. */
    boolean isDue(InfrastructureStack stack) {
        if (stack.getSpec().drift == null || !stack.getSpec().active()) {
            return false;
        }
        String name = stack.getMetadata().getName();
        DriftStatus last = DriftStatusWriter.of(stack).orElse(null);
        return last == null
                || !stack.getMetadata().getGeneration().equals(last.observedGeneration)
                || (last.result != DriftResult.Clean && last.order != lastOrder(name))
                || DriftSchedule.of(name, stack.getSpec().drift.interval)
                        .isDue(Instant.parse(last.checkedAt), last.failures, clock.instant());
    }

    long lastOrder(String stack) {
        return state(stack).map(StateView::lastOrder).orElse(0L);
    }

    private Optional<StateView> state(String stack) {
        return lister.find(StackState.class, stack).map(StateView::new);
    }

    /** Whether a check of this stack would be in a change's way now. */
    boolean mustYield(String stack) {
        return mustYield(stack, activity());
    }

    private boolean mustYield(String stack, Activity activity) {
        boolean overdue = waiting.containsKey(stack)
                && steady.instant().isAfter(waiting.get(stack).since().plus(LONGEST_YIELD));
        return activity.inProgress().contains(stack)
                || state(stack).filter(DriftQueue::isBeingApplied).isPresent()
                || (!activity.needingPods().isEmpty() && !overdue);
    }

    static boolean isBeingApplied(StateView state) {
        return state.lock().isPresent() || state.unmerged().isPresent();
    }

    /** Stacks by what their changes do. A change that waits for people is not in progress. */
    private record Activity(Set<String> inProgress, Set<String> needingPods) {}

    private Activity activity() {
        Activity activity = new Activity(new HashSet<>(), new HashSet<>());
        changes.eachOutline(change -> {
            ChangeStatus status = change.getStatus();
            boolean accepted = status != null && status.phase != null;
            if (accepted && ChangeProgress.of(status).waitsForPeople()) {
                return;
            }
            List<Set<String>> sets = !accepted
                    ? List.of(activity.inProgress(), activity.needingPods())
                    : switch (status.phase) {
                        case Pending, Open, Planning, Approved ->
                            List.of(activity.inProgress(), activity.needingPods());
                        case Applying -> List.of(activity.inProgress());
                        case AwaitingApproval,
                                Refused,
                                Rejected,
                                Applied,
                                Failed,
                                Withdrawn,
                                Superseded,
                                Expired,
                                Reviewed,
                                Drafted,
                                Merged -> List.of();
                    };
            sets.forEach(set -> set.addAll(change.getSpec().stacks));
        });
        return activity;
    }

    /** Tries a stack again shortly. Returns false if that was done too often, and the check has failed. */
    boolean postpone(String stack) {
        Instant now = steady.instant();
        Waiting before = waiting.getOrDefault(stack, new Waiting(now, now, 0));
        waiting.put(stack, new Waiting(before.since(), now.plus(POSTPONEMENT), before.postponements() + 1));
        return before.postponements() < MAX_POSTPONEMENTS;
    }

    /** Notes that a stack has its result. */
    void checked(String stack) {
        waiting.remove(stack);
    }

    /** Notes that a check's runs have ended. */
    void pause() {
        pausedUntil = steady.instant().plus(PAUSE);
    }
}
