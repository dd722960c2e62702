package dev.holdpoint.core.flow;

import java.time.Instant;
import java.util.Optional;

/** What is known about the run that applies an order. */
public sealed interface ApplyRun {
    /** There is no Job for this order. */
    record NotStarted() implements ApplyRun {}

    /**
     * Its Job exists, and nothing of its pod has run that could take the lock.
     *
     * @param podUid its pod; empty while there is none
     * @param why what it waits for; empty when nobody said
     * @param until when it is given up
     */
    record Starting(String podUid, String why, Instant until, Placement placement) implements ApplyRun {
        public Starting(String podUid, String why, Instant until) {
            this(podUid, why, until, Placement.ON_NODE);
        }

        boolean lacksRoom() {
            return placement == Placement.NO_ROOM || placement == Placement.LONG_WITHOUT_ROOM;
        }

        /** Only a pod with a node is released, so that decisions which arrive during its wait still count. */
        public boolean hasNode() {
            return !podUid.isEmpty() && placement == Placement.ON_NODE;
        }
    }

    /**
     * The ledger names no pod for the order, and the order gets another Job. The attestor could be releasing the old pod at any moment,
     * so the operator deletes the Job only after the attestor has confirmed that it will not.
     */
    record Requeuing(Stage stage) implements ApplyRun {
        public enum Stage {
            /** An earlier process of the operator created the Job, so its pod cannot get its files. Only the operator knows this. */
            DUE,
            REQUESTED,
            CONFIRMED,
            /** The old Job is gone. */
            REMOVED
        }
    }

    /** Where the pod of a starting run is. A pod that waits for room is never given up. */
    enum Placement {
        ON_NODE,
        NO_NODE,
        /** The nodes or the namespace's quota are full. */
        NO_ROOM,
        /** The same for longer than the stack's time to start. */
        LONG_WITHOUT_ROOM,
        /** The API server refuses the pod. */
        DENIED
    }

    /** It is still {@link Starting} after the time that the stack gives it. */
    record Stuck(String podUid, String why) implements ApplyRun {}

    /**
     * Its pod works.
     *
     * @param since when it took the lock; empty before that
     */
    record Started(String podUid, Optional<Instant> since) implements ApplyRun {}

    /** It holds the lock for longer than an apply of this stack may take. Only a person stops it for that. */
    record Overdue(String podUid, Instant since, long limitSeconds) implements ApplyRun {}

    /** Its pod works for longer than it may and has not taken the lock. */
    record Idle(String podUid, Instant since) implements ApplyRun {}

    /** Its pod came to an end and still exists as an object: until it is removed, its token works. */
    record Finished(String podUid) implements ApplyRun {}

    /** The pod that had the order is gone, proven by an uncached read and the lapse of its credentials. */
    record Gone(String podUid, Claim claim) implements ApplyRun {
        /** What it did with the order that it had. */
        public enum Claim {
            /** It never took the lock, and nobody else ever may. */
            NONE,
            /** Nobody knows: the cluster has forgotten that it was started, as after a backup was put back. */
            FORGOTTEN,
            /** It took the lock, which is free again. */
            ENDED,
            /** The lock is still its own. */
            HELD
        }

        boolean holdsLock() {
            return claim == Claim.HELD;
        }
    }

    /** Its pod has the lock, on a node that does not respond. The engine may still be running. */
    record Unreachable(String podUid, String why) implements ApplyRun {}

    /**
     * The pod is gone, but its credentials may still live until then.
     *
     * @param lost how the pod ended, if it still has the lock
     */
    record Leaving(String podUid, Instant until, Optional<String> lost) implements ApplyRun {}
}
