package dev.holdpoint.core.ledger;

import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.verdict.input.OutsideWrite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the outside writes and the take-ins since a stack's last full apply. That apply kept their edits, or was approved as undoing them.
 * A checkpoint carries every take-in, the last full apply, the backend's last entry and those of {@link #backendEntries}, so it does
 * not change the answer.
 */
public final class OutsideWrites {
    private OutsideWrites() {}

    /** Oldest first. Only the last one can be pending, because a take-in covers all writes before it. */
    public static List<OutsideWrite> of(History history, String stack) {
        return of(history, stack, history.proven());
    }

    /** The same after these first entries. */
    public static List<OutsideWrite> of(History history, String stack, List<Proven> entries) {
        List<OutsideWrite> writes = new ArrayList<>();
        Optional<OutsideWrite> pending = Optional.empty();
        // A pending write holds every order, until the signers remove spec.backend. No later entry of the backend ends
        // it then.
        Set<PlanApproved.Place> orderedSince = new HashSet<>();
        for (Proven proven : entries) {
            if (proven.fact() instanceof BackendRecorded backend
                    && backend.stack().equals(stack)) {
                // The deletion of the object says nothing about the infrastructure.
                pending = backend.object()
                        .filter(any -> backend.mode() == BackendMode.FOREIGN_WRITE)
                        .map(any -> OutsideWrite.pending(proven.entry().time()));
                orderedSince.clear();
            } else if (proven.fact() instanceof PlanApproved approved && pending.isPresent()) {
                orderedSince.add(approved.place());
            } else if (proven.fact() instanceof ChangeEnded end
                    && end.order()
                            .filter(it -> it.place().stack().equals(stack))
                            .isPresent()) {
                if (end.outside().isPresent()) {
                    pending = Optional.empty();
                }
                if (end.restoredFrom().isPresent()) {
                    end.outside().ifPresent(outside -> writes.add(takenIn(history, proven, end, outside)));
                } else if (history.isFullApply(end)) {
                    writes.clear();
                    if (orderedSince.contains(end.order().orElseThrow().place())) {
                        pending = Optional.empty();
                    }
                }
            }
        }
        pending.ifPresent(writes::add);
        return List.copyOf(writes);
    }

    /** Whether the stack's backend has a state that the cluster lacks. */
    public static boolean isPending(History history, String stack) {
        return of(history, stack).stream().anyMatch(it -> it.status() == OutsideWrite.Status.PENDING);
    }

    /** The last entry of each stack's backend among these first entries, which a checkpoint must carry while a plan rests on them. */
    public static Collection<Proven> backendEntries(List<Proven> entries) {
        Map<String, Proven> last = new HashMap<>();
        for (Proven proven : entries) {
            if (proven.fact() instanceof BackendRecorded backend) {
                last.put(backend.stack(), proven);
            }
        }
        return last.values();
    }

    private static OutsideWrite takenIn(History history, Proven proven, ChangeEnded end, OutsideState outside) {
        return new OutsideWrite(
                outside.discarded() ? OutsideWrite.Status.DISCARDED : OutsideWrite.Status.TAKEN_IN,
                proven.entry().time(),
                Optional.of(end.subject().change()),
                outside.pullRequest(),
                history.effects(end));
    }
}
