package dev.holdpoint.attestor.housekeeping;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.context.StateFloor;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.settings.SettingsVerifier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Unblocks a stack whose applied change has vanished from the cluster although the ledger and Git show that it was
 * merged. This happens if admission policy D8 was bypassed or etcd was restored from a backup, and no reconcile of that
 * change will ever clear the stack. The decision uses nothing that the cluster says about a change.
 */
public final class LateMerges {
    private static final Logger LOG = LoggerFactory.getLogger(LateMerges.class);

    /** A pass of the change, where there is one, comes long before. */
    private static final Duration EVERY = Duration.ofMinutes(1);

    private final Lister lister;
    private final Ports ports;
    private final Throttle pace;
    private final RepositoryTasks<List<InfrastructureStack>> tasks;

    public LateMerges(Lister lister, Ports ports) {
        this.lister = lister;
        this.ports = ports;
        this.tasks = RepositoryTasks.ofStacks("merges", ports.steady());
        this.pace = new Throttle(ports.steady(), EVERY);
    }

    /** Looks at every stack that waits for a merge, at most once a minute. */
    public void clear() {
        if (!pace.isDue()) {
            return;
        }
        Set<String> waiting = lister.list(StackState.class).stream()
                .filter(state -> new StateView(state).unmerged().isPresent())
                .map(state -> state.getMetadata().getName())
                .collect(Collectors.toSet());
        tasks.run(
                RepositoryTasks.grouped(lister.list(InfrastructureStack.class).stream()
                        .filter(stack -> waiting.contains(stack.getMetadata().getName()))
                        .toList()),
                this::clearAll);
    }

    private void clearAll(List<InfrastructureStack> stacks) {
        for (InfrastructureStack stack : stacks) {
            String name = stack.getMetadata().getName();
            try {
                Optional<StackState> state = ports.stateStore().find(name);
                Optional<Long> order = state.flatMap(it -> new StateView(it).unmerged());
                if (order.isPresent()) {
                    clear(stack, state.get(), new PlanApproved.Place(name, order.get()));
                }
            } catch (Unavailable | Stalled e) {
                LOG.warn("stack={} unmerged=unknown why={}", name, e.getMessage());
            }
        }
    }

    private void clear(InfrastructureStack stack, StackState state, PlanApproved.Place place) {
        Optional<String> missing = missing(stack, state, place);
        if (missing.isEmpty()) {
            ports.stateStore().clearUnmerged(state, place.order());
        }
        LOG.info(
                "stack={} unmerged={} {}",
                place.stack(),
                place.order(),
                missing.map(why -> "kept why=" + why).orElse("cleared"));
    }

    /** What is not proven yet; empty when all of it is. */
    private Optional<String> missing(InfrastructureStack stack, StackState state, PlanApproved.Place place) {
        Optional<ChangeRepository> spec = ports.settings().repository(stack.getSpec().repository);
        if (spec.isEmpty()) {
            return Optional.of("its ChangeRepository is gone");
        }
        Repository repository = ports.repositories().apply(spec.get());
        String baseRef = RefNames.HEADS + spec.get().getSpec().baseBranch;
        Refs refs = repository.lastFetched();
        Optional<String> base = refs.at(baseRef);
        History history = ports.ledgers().apply(spec.get()).read(refs, LedgerHeads.of(state));
        if (ports.settingsVerifier().settings(place.stack(), history::settings)
                instanceof SettingsVerifier.Finding.Missing<SettingsInForce>(var why)) {
            return Optional.of(why);
        }
        Optional<ChangeEnded> end = applied(history, place.stack())
                .filter(it -> it.order().orElseThrow().place().equals(place))
                .findFirst();
        if (end.isEmpty()) {
            return Optional.of("the ledger does not say that it was applied");
        }
        Optional<String> lost = StateFloor.problem(place.stack(), history, state);
        if (lost.isPresent()) {
            return lost;
        }
        if (applied(history, place.stack())
                .anyMatch(other -> other.order().orElseThrow().place().order() > place.order())) {
            return Optional.of("the ledger knows a later order than the cluster");
        }
        boolean merged = base.isPresent()
                && Stream.concat(end.get().mergeCommit().stream(), changeCommit(history, place).stream())
                        .anyMatch(commit -> repository.contains(base.get(), commit));
        return merged ? Optional.empty() : Optional.of(baseRef + " does not hold its merge");
    }

    /** Ends of applied changes of a stack. That each names its own order was proven when the chain was read. */
    private static Stream<ChangeEnded> applied(History history, String stack) {
        return facts(history, ChangeEnded.class).stream()
                .filter(end -> end.end() == ChangeEnded.End.APPLIED)
                .filter(end -> end.order()
                        .filter(it -> it.place().stack().equals(stack))
                        .isPresent());
    }

    private static Optional<String> changeCommit(History history, PlanApproved.Place place) {
        return facts(history, PlanApproved.class).stream()
                .filter(approved -> approved.place().equals(place))
                .map(approved -> approved.template().subject().changeCommit())
                .findFirst();
    }

    private static <T> List<T> facts(History history, Class<T> kind) {
        return history.proven().stream()
                .map(Proven::fact)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }
}
