package dev.holdpoint.core.backend;

import dev.holdpoint.core.backend.BackendSnapshot.StateObject;
import dev.holdpoint.core.backend.BackendStatus.Reason;
import dev.holdpoint.core.digest.Sha256;
import java.util.Optional;

/**
 * The state machine of write-back and of the backend's lock. It overwrites only a known object, and only under Holdpoint's lock.
 * It never takes a lost lock again by itself, because that would block the person who is handling an emergency.
 */
public final class BackendFlow {
    private BackendFlow() {}

    /** What an order does to the stack's state. */
    public sealed interface Work {
        /** Applies a plan, or restores one of the cluster's own states. */
        record Apply() implements Work {}

        record Import() implements Work {}

        /** @param object empty if the take-in names a missing object */
        record TakeIn(Optional<Sha256> object) implements Work {}
    }

    /** Decides the one next step. */
    public static BackendStep decide(BackendSnapshot seen) {
        boolean observes = seen.settings().observes();
        BackendMode mode = seen.standing().mode();
        if (seen.cluster().state().isEmpty()) {
            return rest(
                    observes
                            ? BackendStatus.observing(seen)
                            : foreignLock(seen).orElseGet(() -> BackendStatus.withoutState(seen)));
        }
        if (observes && mode == BackendMode.RELEASED) {
            return unlock(seen);
        }
        if (observes && seen.isCurrent() && !seen.isApplying() && !(mode == BackendMode.KEPT && seen.ownsEveryLock())) {
            return record(BackendMode.RELEASED);
        }
        // Plans of an observing stack read the object by design.
        if (!observes && !seen.standing().started() && !seen.settings().plansDenied()) {
            return rest(BackendStatus.planAccess(seen));
        }
        return switch (mode) {
            case CLAIMING, RELEASED -> claiming(seen);
            case KEPT -> kept(seen);
            case LOCK_LOST -> seen.isKnown() ? rest(BackendStatus.lost(seen)) : lose(seen);
            case FOREIGN_WRITE -> rest(BackendStatus.lost(seen));
        };
    }

    /** Why an order must wait, given the snapshot on which {@link #decide} came to rest with this status. */
    public static Optional<BackendStatus> blocks(BackendSnapshot seen, BackendStatus status, Work work) {
        boolean ready = status.reason() == Reason.CURRENT || status.reason() == Reason.NO_STATE;
        return switch (work) {
            case Work.Apply() -> Optional.of(status).filter(any -> !ready);
            case Work.Import() -> Optional.of(status).filter(it -> !ready && it.reason() != Reason.NOT_IMPORTED);
            case Work.TakeIn(var object) ->
                foreignLock(seen)
                        .or(() -> Optional.of(BackendStatus.staleTakeIn(seen))
                                .filter(any -> !object.equals(seen.objectDigest())));
        };
    }

    /** The entry comes last, so that in mode Kept any object without a mark is a foreign write. */
    private static BackendStep claiming(BackendSnapshot seen) {
        // The ledger names the object of an import only with the change's end.
        if (seen.cluster().locked()
                || (!seen.isKnown() && seen.cluster().order().isPresent())) {
            return rest(BackendStatus.applying(seen));
        }
        if (!seen.isKnown()) {
            return lose(seen);
        }
        return foreignLock(seen)
                .map(BackendFlow::rest)
                .or(() -> maintain(seen))
                .orElseGet(() -> record(BackendMode.KEPT));
    }

    private static BackendStep kept(BackendSnapshot seen) {
        if (!seen.isKnown() || !seen.ownsEveryLock()) {
            return lose(seen);
        }
        return maintain(seen).orElseGet(() -> {
            if (seen.cluster().locked() || (seen.settings().observes() && seen.isApplying())) {
                return rest(BackendStatus.applying(seen));
            }
            // The entry comes before the unlock, or a restart in between would find a lost lock.
            return seen.settings().observes() ? record(BackendMode.RELEASED) : rest(BackendStatus.current(seen));
        });
    }

    /** The next write that brings the lock, the object and its checksum up to date. */
    private static Optional<BackendStep> maintain(BackendSnapshot seen) {
        String stack = seen.settings().stack();
        OwnLock lock = new OwnLock(stack, seen.isApplying() || !seen.isCurrent(), seen.runningOrder());
        for (LockKind kind : seen.settings().kinds()) {
            if (seen.lock(kind).filter(lock::isShownBy).isEmpty()) {
                return Optional.of(new BackendStep.Lock(kind, lock, seen.lock(kind)));
            }
        }
        return seen.cluster().locked() ? Optional.empty() : writeBack(seen);
    }

    /** Readers fail on a stale checksum and accept a missing one, so it is removed before the write and added after it. */
    private static Optional<BackendStep> writeBack(BackendSnapshot seen) {
        Optional<StateObject> object = seen.bucket().object();
        Optional<String> checksum = seen.bucket().checksum();
        if (!seen.isMarkedCurrent()) {
            return checksum.<BackendStep>map(BackendStep.RemoveChecksum::new)
                    .or(() -> Optional.of(new BackendStep.WriteState(
                            seen.cluster().state().orElseThrow(), object.map(StateObject::revision))));
        }
        String md5 = object.orElseThrow().md5().hex();
        if (!seen.settings().kinds().contains(LockKind.TABLE) || checksum.equals(Optional.of(md5))) {
            return Optional.empty();
        }
        return checksum.<BackendStep>map(BackendStep.RemoveChecksum::new)
                .or(() -> Optional.of(new BackendStep.AddChecksum(md5)));
    }

    private static BackendStep unlock(BackendSnapshot seen) {
        return seen.bucket().locks().stream()
                .filter(lock -> lock.isOwn(seen.settings().stack()))
                .findFirst()
                .<BackendStep>map(BackendStep.Unlock::new)
                .orElseGet(() -> rest(BackendStatus.released(seen)));
    }

    private static BackendStep lose(BackendSnapshot seen) {
        return new BackendStep.Append(
                seen.isKnown() ? BackendMode.LOCK_LOST : BackendMode.FOREIGN_WRITE,
                Optional.of(BackendStatus.lost(seen)));
    }

    private static Optional<BackendStatus> foreignLock(BackendSnapshot seen) {
        return seen.foreignLock().map(lock -> BackendStatus.foreignLock(seen, lock));
    }

    private static BackendStep record(BackendMode mode) {
        return new BackendStep.Append(mode, Optional.empty());
    }

    private static BackendStep rest(BackendStatus status) {
        return new BackendStep.Rest(status);
    }
}
