package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Lookups;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.settings.SettingsVerifier;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Loads the {@link ChangeContext} for one reconcile. It uses the role's snapshot of the refs, because the next poll wakes a change
 * whose refs have moved. It fetches if the cluster shows that the snapshot is behind.
 */
public final class ChangeContextLoader {
    private final Lookups lookups;

    public ChangeContextLoader(Lookups lookups) {
        this.lookups = lookups;
    }

    /** What was found. */
    public sealed interface Found {
        /** All of it. */
        record Set(ChangeContext context) implements Found {}

        /**
         * Something is not in force or is missing.
         *
         * @param why one sentence that says what
         * @param next who can help it
         */
        record Missing(String why, Actor next) implements Found {
            Missing(String why) {
                this(why, Actor.PLATFORM);
            }
        }
    }

    /** Reads all that a pass over this change needs, or says what keeps it from that. */
    public Found of(InfrastructureChange change) {
        return load(change, refs -> mayLackCommits(change, refs), false);
    }

    /** The same without a fetch for the change's own commits. The first plan run asks while they are being pushed, and must not wait. */
    public Found withLastFetch(InfrastructureChange change) {
        return load(change, refs -> false, false);
    }

    /** Only for stopping an apply while the stack's settings are not in force: with those that the ledger recorded last. */
    public Optional<ChangeContext> forStop(InfrastructureChange change) {
        return load(change, refs -> false, true) instanceof Found.Set(var context)
                ? Optional.of(context)
                : Optional.empty();
    }

    private Found load(InfrastructureChange change, Predicate<Refs> behind, boolean lastRecorded) {
        String name = change.getSpec().stacks.getFirst();
        Optional<InfrastructureStack> stack = lookups.settings().stack(name);
        if (stack.isEmpty()) {
            return missing(change, name);
        }
        Optional<ChangeRepository> spec =
                lookups.settings().repository(stack.get().getSpec().repository);
        if (spec.isEmpty()) {
            return new Found.Missing("InfrastructureStack " + name + " names the ChangeRepository "
                    + stack.get().getSpec().repository + ", and there is none");
        }
        Optional<StackState> state = lookups.stateStore().find(name);

        Repository repository = lookups.repositories().apply(spec.get());
        LedgerReader ledger = lookups.ledgers().apply(spec.get());
        Optional<Sha256> known = state.flatMap(LedgerHeads::of);
        Refs last = repository.isPolled() ? repository.lastFetched() : repository.fetch();
        Refs refs =
                repository.isPolled() && (behind.test(last) || lacksEntry(ledger.read(last, Optional.empty()), state))
                        ? repository.fetch()
                        : last;
        History history = ledger.read(refs, known);
        SettingsVerifier.Finding<SettingsInForce> finding = lastRecorded
                ? SettingsVerifier.lastRecorded(name, spec.get(), history)
                : lookups.settingsVerifier().settings(name, history::settings);
        return switch (finding) {
            case SettingsVerifier.Finding.Missing<SettingsInForce>(var why) -> new Found.Missing(why);
            case SettingsVerifier.Finding.InForce<SettingsInForce> signed
            when state.isEmpty() -> new Found.Missing(MissingState.why(name, history));
            case SettingsVerifier.Finding.InForce<SettingsInForce>(var settings) -> {
                StackState now = atLeast(history, name, state.get());
                yield StateFloor.problem(name, history, now)
                        .<Found>map(Found.Missing::new)
                        .orElseGet(() -> new Found.Set(new ChangeContext(
                                change,
                                settings,
                                repository,
                                refs,
                                ledger,
                                history,
                                now,
                                new ModuleAccess(lookups.modules(), Optional.empty()),
                                lookups)));
            }
        };
    }

    private static boolean lacksEntry(History history, Optional<StackState> state) {
        return state.map(StackState::getStatus)
                .map(status -> status.ledger)
                .filter(seen -> seen.number > history.number())
                .isPresent();
    }

    private static boolean mayLackCommits(InfrastructureChange change, Refs refs) {
        Phase phase = ChangeGroup.phase(change);
        Optional<String> branch = refs.at(RefNames.branchRef(ChangeIds.of(change)));
        if (phase == Phase.Pending) {
            // A new change's source may have been pushed a moment ago. The intake has fetched that of a pull request.
            return branch.isEmpty() && ChangeOrigin.pullRequest(change).isEmpty();
        }
        return (phase == Phase.AwaitingApproval || phase == Phase.Rejected)
                && !branch.equals(Optional.ofNullable(change.getStatus().plan).map(plan -> plan.head));
    }

    /** A change that was planned once named a stack that was there. */
    private static Found missing(InfrastructureChange change, String stack) {
        boolean mistaken = change.getStatus() == null || change.getStatus().plan == null;
        return mistaken
                ? new Found.Missing(
                        "there is no InfrastructureStack " + stack
                                + "; withdraw this change and open one that names a stack which is there",
                        Actor.REQUESTER)
                : new Found.Missing("there is no InfrastructureStack " + stack + " any more; install it again");
    }

    /** An order may have ended, in state and ledger, since the state was read. */
    private StackState atLeast(History history, String stack, StackState seen) {
        return StateFloor.problem(stack, history, seen).isEmpty()
                ? seen
                : lookups.stateStore().find(stack).orElse(seen);
    }
}
