package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.ledger.RevisionChain;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** Finds the changes that a change supersedes, however indirectly, and their pull requests. */
public final class EarlierRevisions {
    private final Changes changes;

    /** By UID. The chain of an existing change never grows. */
    private final BoundedCache<Earlier> known = new BoundedCache<>();

    private record Earlier(Set<String> changes, Set<Long> pullRequests) {}

    public EarlierRevisions(Changes changes) {
        this.changes = changes;
    }

    /** The chain as far as the change itself tells: its pull request. An apply pod can read no other change. */
    public static RevisionChain own(InfrastructureChange change) {
        return chain(change, new Earlier(Set.of(), Set.of()));
    }

    public RevisionChain of(InfrastructureChange change) {
        String uid = change.getMetadata().getUid();
        Earlier earlier = known.get(uid).orElseGet(() -> read(change));
        known.put(uid, earlier);
        return chain(change, earlier);
    }

    private static RevisionChain chain(InfrastructureChange change, Earlier earlier) {
        Set<Long> pullRequests = new HashSet<>(earlier.pullRequests);
        ChangeGroup.pullRequest(change).ifPresent(pullRequests::add);
        Set<String> stacks = new HashSet<>(ChangeGroup.stacksOf(change));
        stacks.add(ChangeGroup.stack(change));
        return new RevisionChain(change.getMetadata().getUid(), earlier.changes, pullRequests, stacks);
    }

    private Earlier read(InfrastructureChange change) {
        Earlier found = new Earlier(new HashSet<>(), new HashSet<>());
        Deque<InfrastructureChange> next = new ArrayDeque<>(List.of(change));
        BiConsumer<String, String> visit = (namespace, name) -> {
            if (name != null && found.changes.add(new ChangeId(namespace, name).toString())) {
                changes.find(namespace, name).ifPresent(next::add);
            }
        };
        while (!next.isEmpty()) {
            InfrastructureChange one = next.pop();
            visit.accept(one.getMetadata().getNamespace(), one.getSpec().supersedes);
            ParentChanges.of(one).ifPresent(parent -> visit.accept(parent.namespace, parent.name));
            ChangeGroup.pullRequest(one).ifPresent(found.pullRequests::add);
        }
        return found;
    }
}
