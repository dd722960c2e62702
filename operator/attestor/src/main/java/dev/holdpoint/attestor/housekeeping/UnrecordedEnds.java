package dev.holdpoint.attestor.housekeeping;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Wakes the changes that are skipped as finished although the ledger has no end for them, or their stack still waits for them. A restarted role skips a change on the
 * evidence of its status, which the operator wrote and the attestor must not trust.
 */
public final class UnrecordedEnds implements Runnable {
    private static final Duration EVERY = Duration.ofMinutes(10);

    private final Lister lister;
    private final Function<ChangeRepository, LedgerReader> ledgers;
    private final Supplier<List<InfrastructureChange>> skipped;
    private final Consumer<InfrastructureChange> wake;
    private final Throttle pace;
    private final RepositoryTasks<ChangeRepository> tasks;

    public UnrecordedEnds(
            Lister lister,
            Function<ChangeRepository, LedgerReader> ledgers,
            Clock steady,
            Supplier<List<InfrastructureChange>> skipped,
            Consumer<InfrastructureChange> wake) {
        this.lister = lister;
        this.ledgers = ledgers;
        this.skipped = skipped;
        this.wake = wake;
        this.pace = new Throttle(steady, EVERY);
        this.tasks = new RepositoryTasks<>("ends", it -> it.getMetadata().getUid(), steady);
    }

    @Override
    public void run() {
        if (pace.isDue()) {
            tasks.run(lister.list(ChangeRepository.class), this::check);
        }
    }

    private void check(ChangeRepository repository) {
        Set<String> stacks = lister.list(InfrastructureStack.class).stream()
                .filter(stack -> stack.getSpec()
                        .repository
                        .equals(repository.getMetadata().getName()))
                .map(stack -> stack.getMetadata().getName())
                .collect(Collectors.toSet());
        List<InfrastructureChange> changes = skipped.get().stream()
                .filter(change -> stacks.contains(change.getSpec().stacks.getFirst()))
                .toList();
        if (!changes.isEmpty()) {
            History history = ledgers.apply(repository).read(Optional.empty());
            changes.stream()
                    .filter(change -> !ChangeContext.isArchived(history, change))
                    .filter(change -> !history.ended(change.getMetadata().getUid()) || isAwaited(change, history))
                    .forEach(wake);
        }
    }

    /** Only the change's own reconcile frees its lock or clears its unmerged order. */
    private boolean isAwaited(InfrastructureChange change, History history) {
        String stack = change.getSpec().stacks.getFirst();
        return lister.find(StackState.class, stack)
                .map(StateView::new)
                .filter(state -> state.waitsFor(change)
                        || state.unmerged()
                                .flatMap(order -> history.approval(new PlanApproved.Place(stack, order)))
                                .filter(approved -> approved.template()
                                        .subject()
                                        .uid()
                                        .equals(change.getMetadata().getUid()))
                                .isPresent())
                .isPresent();
    }
}
