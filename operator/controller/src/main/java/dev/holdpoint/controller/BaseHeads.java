package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.Lookups;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the head of the base branch for new changes. One fetch serves all changes that existed when it began, so a burst
 * costs one fetch, and no change gets a head from before its creation. Thread-safe.
 */
final class BaseHeads {

    private final ChangeLookup changes;
    private final Map<String, Burst> byRepository = new ConcurrentHashMap<>();

    BaseHeads(ChangeLookup changes) {

        this.changes = changes;
    }

    /** Empty if Git or the settings cannot be read. The change needs a status to report that, and gets its base later. */
    Optional<String> of(InfrastructureChange change, Lookups lookups) {
        try {
            return lookups.settings()
                    .stack(ChangeGroup.stack(change))
                    .flatMap(stack -> lookups.settings().repository(stack.getSpec().repository))
                    .flatMap(repository -> byRepository
                            .computeIfAbsent(repository.getMetadata().getName(), name -> new Burst())
                            .head(repository, change, lookups));
        } catch (Unavailable | Stalled e) {
            return Optional.empty();
        }
    }

    private final class Burst {
        private final Set<String> uids = new HashSet<>();
        private final Map<String, Optional<String>> byStack = new HashMap<>();
        /** False after a failure, which the rest of the burst does not wait for again. */
        private boolean fetched;

        synchronized Optional<String> head(ChangeRepository repository, InfrastructureChange change, Lookups lookups) {
            if (!uids.contains(change.getMetadata().getUid())) {
                fetch(repository, lookups);
            }
            return fetched
                    ? byStack.computeIfAbsent(ChangeGroup.stack(change), any -> verifiedHead(change, lookups))
                    : Optional.empty();
        }

        private void fetch(ChangeRepository repository, Lookups lookups) {
            fetched = false;
            byStack.clear();
            uids.clear();
            changes.eachOutline(other -> {
                if (other.getStatus() == null) {
                    uids.add(other.getMetadata().getUid());
                }
            });
            lookups.repositories().apply(repository).refresh();
            fetched = true;
        }

        /** Only settings that are in force may name the base branch. */
        private Optional<String> verifiedHead(InfrastructureChange change, Lookups lookups) {
            return new ChangeContextLoader(lookups).withLastFetch(change)
                            instanceof ChangeContextLoader.Found.Set(var context)
                    ? context.refs().at(context.baseRef())
                    : Optional.empty();
        }
    }
}
