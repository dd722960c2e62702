package dev.holdpoint.reconcile.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateSerial;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.review.derive.RestoreFindings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A restore is a {@linkplain StateImports state import} into a stack that may have state. Its content is a former version or a
 * candidate with the serial after the current one, so serials never fall and the replaced version stays in the history.
 */
public final class StateRestores {

    private StateRestores() {}

    /** Empty for every other change. */
    public static Optional<RestoreSource> of(InfrastructureChange change) {
        return Optional.ofNullable(change.getSpec().source.state).map(state -> state.restore);
    }

    /** The stored state with the serial that the restore gives it. */
    static byte[] renumbered(ChangeContext context, byte[] stored) {
        return StateSerial.replaced(stored, nextSerial(context))
                .orElseThrow(() -> new Stalled("the state to restore is not a state file of format version 4"));
    }

    private static long nextSerial(ChangeContext context) {
        return current(context).map(version -> version.serial).orElse(0L) + 1;
    }

    /** The current state, if the change is a restore and the stack has one. */
    public static Optional<byte[]> replaced(ChangeContext context, StateStore stateStore) {
        return of(context.change()).flatMap(restore -> current(context)).map(stateStore::bytes);
    }

    /**
     * Whether an apply pod was given the current state, and a restored one with the next serial. The pod cannot read Secrets; it
     * verifies the restored content by deriving the approved review, which contains its digest.
     */
    public static boolean fits(ChangeContext context, Optional<byte[]> restored, Optional<byte[]> replaced) {
        return replaced.map(Sha256::of).map(Sha256::hex).equals(current(context).map(version -> version.digest))
                && restored.flatMap(StateHead::read)
                        .filter(head -> head.serial() == nextSerial(context))
                        .isPresent();
    }

    /** Why this requester may not restore this state. */
    static List<Objection> objections(ChangeContext context, RestoreSource restore, boolean byAgent) {
        List<Objection> found = new ArrayList<>();
        if (byAgent) {
            found.add(objection(
                    context.change().getSpec().requester + " is an agent, and agents may not restore state.",
                    "Ask a person on the roster to run `holdpoint state restore`."));
        }
        if (restore.serial != null
                && current(context).filter(now -> restore.serial < now.serial).isEmpty()) {
            found.add(objection(
                    restore.label() + " is not a former version of the stack " + context.stack() + ".",
                    "Choose a serial below the current one; `holdpoint state list` shows the versions."));
        }
        return found;
    }

    /** Why the stack cannot store this state; empty when it can. */
    public static Optional<String> problem(ChangeContext context, byte[] restored) {
        if (restored.length > StateStore.MAX_STATE) {
            return Optional.of("with its new serial the state is larger than " + (StateStore.MAX_STATE >> 20) + " MiB");
        }
        String lineage = StateHead.read(restored).map(StateHead::lineage).orElse("");
        return current(context)
                .filter(now -> !now.lineage.equals(lineage))
                .map(now -> "the state to restore has another lineage than the current one");
    }

    /** A refusal under the rule for restores. */
    public static Objection objection(String saw, String remedy) {
        return new Objection(RestoreFindings.RULE.name(), "", saw, remedy);
    }

    private static Optional<StateVersion> current(ChangeContext context) {
        return new StateView(context.state()).current();
    }
}
