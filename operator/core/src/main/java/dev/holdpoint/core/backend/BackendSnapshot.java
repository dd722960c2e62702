package dev.holdpoint.core.backend;

import dev.holdpoint.core.digest.Md5;
import dev.holdpoint.core.digest.Sha256;
import java.util.List;
import java.util.Optional;

/** The facts from which {@link BackendFlow} decides. */
public record BackendSnapshot(Settings settings, BackendStanding standing, Cluster cluster, Bucket bucket) {

    /**
     * The signed stack.
     *
     * @param address {@code s3://BUCKET/KEY}
     * @param plansDenied whether a check run was denied the object, or the stack accepts that plans may read it
     */
    public record Settings(String stack, String address, List<LockKind> kinds, boolean observes, boolean plansDenied) {}

    /**
     * The stack's state in the cluster.
     *
     * @param locked whether an apply has the stack's lock, so that the state is not final
     * @param order the one that has a pod, or is about to get one, and has no end in the ledger
     */
    public record Cluster(Optional<BackendMark> state, boolean locked, Optional<Order> order) {}

    /** @param claimed whether its pod has taken the stack's lock, now or earlier */
    public record Order(long number, String commit, boolean claimed) {}

    /** @param checksum the lock table's MD5 of the object */
    public record Bucket(Optional<StateObject> object, List<BackendLock> locks, Optional<String> checksum) {}

    /** @param mark present if the attestor signed it for this address and this body */
    public record StateObject(String revision, Sha256 digest, Md5 md5, Optional<BackendMark> mark) {}

    /** Whether the object has the cluster's state. */
    boolean isCurrent() {
        return cluster.state.isPresent() && objectDigest().equals(cluster.state.map(BackendMark::digest));
    }

    boolean isMarkedCurrent() {
        return isCurrent() && bucket.object.flatMap(StateObject::mark).equals(cluster.state);
    }

    /** Whether Holdpoint may overwrite the object. Serials prove no ancestry, so an unmarked object counts by its digest alone. */
    boolean isKnown() {
        boolean kept = standing.mode() == BackendMode.KEPT;
        return bucket.object
                .map(object -> isCurrent()
                        || object.mark
                                .flatMap(mark -> cluster.state.filter(mark::isNoNewerThan))
                                .isPresent()
                        || (!kept && standing.namedObject().equals(objectDigest())))
                .orElse(!kept && standing.absenceKnown());
    }

    Optional<Sha256> objectDigest() {
        return bucket.object.map(StateObject::digest);
    }

    Optional<BackendLock> lock(LockKind kind) {
        return bucket.locks.stream().filter(it -> it.kind() == kind).findFirst();
    }

    Optional<BackendLock> foreignLock() {
        return bucket.locks.stream().filter(it -> !it.isOwn(settings.stack)).findFirst();
    }

    boolean ownsEveryLock() {
        return foreignLock().isEmpty() && bucket.locks.size() == settings.kinds.size();
    }

    /** The order that may store a newer state at any moment. */
    Optional<Order> runningOrder() {
        return cluster.order.filter(it -> cluster.locked || !it.claimed);
    }

    boolean isApplying() {
        return cluster.locked || runningOrder().isPresent();
    }
}
