package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.change.ChangeId;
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

/** Finds the changes that a change revises: those that it supersedes, however indirectly, and those of the same pull request. */
public final class EarlierRevisions {
    private final Changes changes;

    /** By UID. The chain of an existing change never grows. */
    private final BoundedCache<Names> known = new BoundedCache<>();

    private record Names(Set<String> changes, Set<String> prefixes) {}

    public EarlierRevisions(Changes changes) {
        this.changes = changes;
    }

    /** Whether a round belongs to an earlier revision of the change. */
    public boolean includes(InfrastructureChange change, VoteContext round) {
        if (!round.stack().equals(ChangeGroup.stack(change))) {
            return false;
        }
        String uid = change.getMetadata().getUid();
        Names names = known.get(uid).orElseGet(() -> read(change));
        known.put(uid, names);
        String name = round.template().subject().id().toString();
        return names.changes.contains(name) || names.prefixes.stream().anyMatch(name::startsWith);
    }

    private Names read(InfrastructureChange change) {
        Names names = new Names(new HashSet<>(), new HashSet<>());
        Deque<InfrastructureChange> next = new ArrayDeque<>(List.of(change));
        BiConsumer<String, String> visit = (namespace, name) -> {
            if (name != null && names.changes.add(new ChangeId(namespace, name).toString())) {
                changes.find(namespace, name).ifPresent(next::add);
            }
        };
        while (!next.isEmpty()) {
            InfrastructureChange one = next.pop();
            visit.accept(one.getMetadata().getNamespace(), one.getSpec().supersedes);
            ParentChanges.of(one).ifPresent(parent -> visit.accept(parent.namespace, parent.name));
            ChangeGroup.pullRequest(one)
                    .ifPresent(number -> names.prefixes.add(ChangeGroup.NAMESPACE + "/pr-" + number + "-"));
        }
        return names;
    }
}
