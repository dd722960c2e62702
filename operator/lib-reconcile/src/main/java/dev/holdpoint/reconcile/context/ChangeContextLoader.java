package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.LedgerReader;
import dev.holdpoint.ports.Refs;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.settings.SettingsVerifier;
import java.util.EnumSet;
import java.util.Optional;

/**
 * Loads the {@link ChangeContext} for one reconcile. It reads the repository before anything that depends on it, and
 * caches nothing.
 */
public final class ChangeContextLoader {
    private final Ports ports;

    public ChangeContextLoader(Ports ports) {
        this.ports = ports;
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
        return load(change, EnumSet.of(Phase.Open, Phase.Planning), false);
    }

    /** The same for a run that asks for its inputs. The first plan run asks while the change's branch is being pushed. */
    public Found forRun(InfrastructureChange change) {
        return load(change, EnumSet.of(Phase.Pending, Phase.Open, Phase.Planning), false);
    }

    /** Only for stopping an apply while the stack's settings are not in force: with those that the ledger recorded last. */
    public Optional<ChangeContext> forStop(InfrastructureChange change) {
        return load(change, EnumSet.noneOf(Phase.class), true) instanceof Found.Set(var context)
                ? Optional.of(context)
                : Optional.empty();
    }

    /** @param hurried the phases in which the last poll's refs are enough, because the next poll wakes the change if they have moved */
    private Found load(InfrastructureChange change, EnumSet<Phase> hurried, boolean lastRecorded) {
        String name = change.getSpec().stacks.getFirst();
        Optional<InfrastructureStack> stack = ports.settings().stack(name);
        if (stack.isEmpty()) {
            return missing(change, name);
        }
        Optional<ChangeRepository> spec =
                ports.settings().repository(stack.get().getSpec().repository);
        if (spec.isEmpty()) {
            return new Found.Missing("InfrastructureStack " + name + " names the ChangeRepository "
                    + stack.get().getSpec().repository + ", and there is none");
        }
        Optional<StackState> state = ports.stateStore().find(name);

        Repository repository = ports.repositories().apply(spec.get());
        LedgerReader ledger = ports.ledgers().apply(spec.get());
        Refs refs = refs(change, repository, hurried);
        History history = ledger.read(refs, state.flatMap(LedgerHeads::of));
        SettingsVerifier.Finding<SettingsInForce> finding = lastRecorded
                ? SettingsVerifier.lastRecorded(name, spec.get(), history)
                : ports.settingsVerifier().settings(name, history::settings);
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
                                new ModuleAccess(ports.modules(), Optional.empty()))));
            }
        };
    }

    private static Refs refs(InfrastructureChange change, Repository repository, EnumSet<Phase> hurried) {
        Phase phase = change.getStatus() == null ? null : change.getStatus().phase;
        if (hurried.contains(phase)) {
            return repository.lastFetched();
        }
        // A new change's source may have been pushed a moment ago. Once its own branch is there, that has been seen.
        return Optional.of(repository)
                .filter(any -> phase == Phase.Pending)
                .map(Repository::lastFetched)
                .filter(last ->
                        last.at("refs/heads/" + RoundDerivation.branch(change)).isPresent())
                .orElseGet(repository::fetch);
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
                : ports.stateStore().find(stack).orElse(seen);
    }
}
