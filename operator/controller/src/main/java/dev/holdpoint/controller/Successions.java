package dev.holdpoint.controller;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Lookups;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * Tracks which changes supersede which. A change that names an older one is noted when it is reconciled, and triggers a
 * reconcile of the older one, which may be idle for minutes. Every change is reconciled once at startup, so losing this
 * index loses nothing. Only the noted changes are read, each time afresh, so hundreds of other changes cost nothing.
 */
final class Successions {
    private final Changes changes;
    private final BiConsumer<String, String> wake;
    private final Map<ChangeId, Set<String>> newer = new ConcurrentHashMap<>();

    /** @param wake looks at the change with this namespace and name soon */
    Successions(Changes changes, BiConsumer<String, String> wake) {
        this.changes = changes;
        this.wake = wake;
    }

    /** A change is looked at. */
    void note(InfrastructureChange change) {
        String older = change.getSpec().supersedes;
        if (older == null) {
            return;
        }
        String namespace = change.getMetadata().getNamespace();
        boolean fresh = newer.computeIfAbsent(new ChangeId(namespace, older), k -> ConcurrentHashMap.newKeySet())
                .add(change.getMetadata().getName());
        if (fresh) {
            wake.accept(namespace, older);
        }
    }

    /** A newer change by the same requester on the same stack that names this one. */
    Optional<String> supersededBy(InfrastructureChange change, Lookups lookups) {
        return successor(change, lookups.changes(changes)).map(ChangeIds::of).map(ChangeId::toString);
    }

    /** The same as an object. */
    Optional<InfrastructureChange> successor(InfrastructureChange change) {
        return successor(change, changes);
    }

    private Optional<InfrastructureChange> successor(InfrastructureChange change, ChangeLookup all) {
        String namespace = change.getMetadata().getNamespace();
        String name = change.getMetadata().getName();
        Set<String> noted = newer.getOrDefault(new ChangeId(namespace, name), Set.of());
        for (String other : new TreeSet<>(noted)) {
            Optional<InfrastructureChange> found = all.find(namespace, other).filter(it -> takesThePlaceOf(it, change));
            if (found.isPresent()) {
                return found;
            }
            // All that was compared is immutable, so this is final.
            noted.remove(other);
        }
        return Optional.empty();
    }

    /** The older change that this one supersedes. */
    Optional<InfrastructureChange> predecessor(InfrastructureChange change) {
        return Optional.ofNullable(change.getSpec().supersedes)
                .flatMap(name -> changes.find(change.getMetadata().getNamespace(), name))
                .filter(older -> takesThePlaceOf(change, older));
    }

    private static boolean takesThePlaceOf(InfrastructureChange newer, InfrastructureChange older) {
        return older.getMetadata().getName().equals(newer.getSpec().supersedes)
                && newer.getSpec().requester.equals(older.getSpec().requester)
                && newer.getSpec().stacks.equals(older.getSpec().stacks)
                && !made(newer).isBefore(made(older));
    }

    /** A name alone may be that of a change which was deleted and made again since. */
    private static Instant made(InfrastructureChange change) {
        return Instant.parse(change.getMetadata().getCreationTimestamp());
    }
}
