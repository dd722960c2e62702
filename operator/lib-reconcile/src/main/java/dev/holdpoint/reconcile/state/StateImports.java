package dev.holdpoint.reconcile.state;

import dev.holdpoint.api.StateSource;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.state.StateLookup;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.review.derive.ImportDerivation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A state import is a change without edits. It is planned against the uploaded state, so that reviewers see whether the
 * configuration matches. After approval the apply pod stores that state and never applies the plan.
 */
public final class StateImports {
    private StateImports() {}

    /** The upload that the change asks to import; empty for an ordinary change. */
    public static Optional<StateSource> source(ChangeContext context) {
        return ChangeOperation.of(context.change()).storedState();
    }

    /** The state that the change is planned against: the one that it imports or restores, otherwise the current one. */
    public static Optional<byte[]> plannedState(ChangeContext context, StateLookup stateStore) {
        return switch (ChangeOperation.of(context.change())) {
            case ChangeOperation.Apply() ->
                new StateView(context.state())
                        .current()
                        .filter(any -> !context.settings().observes())
                        .map(stateStore::bytes);
            case ChangeOperation.Import(var state) -> Optional.of(stateStore.uploaded(context.stack(), state));
            case ChangeOperation.Restore restore -> Optional.of(StateRestores.restored(context, stateStore));
        };
    }

    /** The digest of {@link #plannedState}, for a role that cannot read Secrets. A restore has {@link StateRestores#fits}. */
    public static Optional<String> plannedDigest(ChangeContext context) {
        return source(context)
                .map(upload -> upload.digest)
                .or(() -> new StateView(context.state()).current().map(version -> version.digest));
    }

    /** Why this requester may not import into this stack now; empty for an ordinary change. */
    public static List<Objection> objections(ChangeContext context) {
        if (source(context).isEmpty()) {
            return List.of();
        }
        if (context.settings().observes()) {
            return List.of(objection(
                    "the stack " + context.stack() + " only observes, so Holdpoint stores no state for it.",
                    "Withdraw this change. The cutover of the stack imports its state."));
        }
        List<Objection> found = new ArrayList<>();
        String requester = context.change().getSpec().requester;
        boolean byAgent = context.settings().roster().content().agents().stream()
                .anyMatch(agent -> agent.account().equals(requester));
        if (ChangeOperation.of(context.change()) instanceof ChangeOperation.Restore restore) {
            return StateRestores.objections(context, restore.from(), byAgent);
        }
        if (byAgent) {
            found.add(objection(
                    requester + " is an agent, and agents may not import state.",
                    "Ask a person on the roster to run `holdpoint state import`."));
        }
        new StateView(context.state())
                .current()
                .ifPresent(current -> found.add(objection(
                        "the stack " + context.stack() + " already has state (serial " + current.serial + ").",
                        "Import into a new stack, or add single resources to this one with `import` blocks.")));
        return found;
    }

    /** A refusal under the rule for imports. */
    public static Objection objection(String saw, String remedy) {
        return new Objection(ImportDerivation.RULE.name(), "", saw, remedy);
    }
}
