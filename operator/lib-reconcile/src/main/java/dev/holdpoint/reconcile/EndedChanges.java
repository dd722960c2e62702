package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The changes that had ended at their last reconcile. They stay in the cluster forever, so without this set every
 * update in Git would reconcile all of them, and each change updates the ledger several times. An update to the change
 * itself, its branch or its tags still triggers a reconcile. The set is in memory only: a restarted process reconciles
 * each change once.
 */
final class EndedChanges {
    private final Set<String> uids = ConcurrentHashMap.newKeySet();

    /** What a pass of this change came to. */
    void saw(String uid, Duration again) {
        if (again.equals(RequeueIntervals.OVER)) {
            uids.add(uid);
        } else {
            uids.remove(uid);
        }
    }

    boolean has(InfrastructureChange change) {
        return uids.contains(change.getMetadata().getUid());
    }

    /** Forgets whoever is not among these, which are all. */
    void keep(List<InfrastructureChange> all) {
        uids.retainAll(all.stream().map(change -> change.getMetadata().getUid()).collect(Collectors.toSet()));
    }
}
