package dev.holdpoint.reconcile.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateLookup;
import dev.holdpoint.ports.state.StateSerial;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.review.derive.ImportDerivation;
import dev.holdpoint.review.derive.RestoreFindings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A restore is a {@linkplain StateImports state import} into a stack that may have state. Its content is a former version, a
 * candidate or an outside state with a serial above the current one, so serials never fall and the replaced version stays in the history.
 */
public final class StateRestores {

    private static final String NOTHING_TO_KEEP = "the cluster has no state of this stack to keep";

    private StateRestores() {}

    /** Empty for every other change. */
    public static Optional<RestoreSource> of(InfrastructureChange change) {
        return ChangeOperation.of(change).storedState().map(state -> state.restore);
    }

    /** The state that the restore stores, with its new serial. */
    static byte[] restored(ChangeContext context, StateLookup stateStore) {
        byte[] content = source(context).restore.discards()
                ? stateStore.bytes(current(context).orElseThrow(() -> new Stalled(NOTHING_TO_KEEP)))
                : stateStore.uploaded(context.stack(), source(context));
        return StateSerial.replaced(content, nextSerial(context))
                .orElseThrow(() -> new Stalled("the state to restore is not a state file of format version 4"));
    }

    private static StateSource source(ChangeContext context) {
        return ChangeOperation.of(context.change()).storedState().orElseThrow();
    }

    private static long nextSerial(ChangeContext context) {
        return source(context)
                .restore
                .nextSerial(current(context).map(version -> version.serial).orElse(0L));
    }

    /**
     * The state that a restore gives up, if there is one: the current state, or for a discard the outside state. The upload of
     * a discard is empty if the backend has no readable state.
     */
    public static Optional<byte[]> replaced(ChangeContext context, StateLookup stateStore) {
        return of(context.change())
                .flatMap(restore -> restore.discards()
                        ? Optional.of(stateStore.uploaded(context.stack(), source(context)))
                                .filter(bytes -> bytes.length > 0)
                        : current(context).map(stateStore::bytes));
    }

    /**
     * Whether an apply pod was given the state to give up, and a restored one with the next serial. The pod cannot read Secrets; it
     * verifies the restored content by deriving the approved review, which contains its digest.
     */
    public static boolean fits(ChangeContext context, Optional<byte[]> restored, Optional<byte[]> replaced) {
        Optional<String> registered = current(context).map(version -> version.digest);
        boolean named = source(context).restore.discards()
                ? Sha256.of(replaced.orElse(new byte[0])).hex().equals(source(context).digest)
                        && digest(current(context)
                                        .flatMap(now ->
                                                restored.flatMap(kept -> StateSerial.replaced(kept, now.serial))))
                                .equals(registered)
                : digest(replaced).equals(registered);
        return named
                && restored.flatMap(StateHead::read)
                        .filter(head -> head.serial() == nextSerial(context))
                        .isPresent();
    }

    private static Optional<String> digest(Optional<byte[]> state) {
        return state.map(Sha256::of).map(Sha256::hex);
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
        if (restore.pullRequest != null && !context.settings().hasForge()) {
            found.add(
                    objection(
                            "the take-in names pull request " + restore.pullRequest
                                    + ", and the stack's repository has no forge.",
                            "Run `holdpoint state restore` again without `--pull-request`, and propose the outside edits next."));
        }
        return found;
    }

    /** Why the stack cannot store this state; empty when it can. */
    public static Optional<String> problem(ChangeContext context, byte[] restored) {
        if (restored.length > StateStore.MAX_STATE) {
            return Optional.of("with its new serial the state is larger than " + (StateStore.MAX_STATE >> 20) + " MiB");
        }
        // A recovery stores the state as the stack's first, so it could never bring back a higher serial.
        if (nextSerial(context)
                > Math.max(
                        ImportDerivation.MAX_SERIAL,
                        current(context).map(now -> now.serial).orElse(0L) + 1)) {
            return Optional.of("the outside state's serial must be below " + ImportDerivation.MAX_SERIAL
                    + "; lower \"serial\" in a copy, and take that in with `--file`");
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
