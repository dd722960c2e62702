package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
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
    private final Ports ports;
    private final Changes changes;
    private final Map<String, Burst> byRepository = new ConcurrentHashMap<>();

    BaseHeads(Ports ports, Changes changes) {
        this.ports = ports;
        this.changes = changes;
    }

    /** Empty if Git or the settings cannot be read. The change needs a status to report that, and gets its base later. */
    Optional<String> of(InfrastructureChange change) {
        try {
            return ports.settings()
                    .stack(ChangeGroup.stack(change))
                    .flatMap(stack -> ports.settings().repository(stack.getSpec().repository))
                    .flatMap(repository -> byRepository
                            .computeIfAbsent(repository.getMetadata().getName(), name -> new Burst())
                            .head(repository, change));
        } catch (Unavailable | Stalled e) {
            return Optional.empty();
        }
    }

    private final class Burst {
        private final Set<String> uids = new HashSet<>();
        private final Map<String, Optional<String>> byStack = new HashMap<>();
        /** False after a failure, which the rest of the burst does not wait for again. */
        private boolean fetched;

        synchronized Optional<String> head(ChangeRepository repository, InfrastructureChange change) {
            if (!uids.contains(change.getMetadata().getUid())) {
                fetch(repository);
            }
            return fetched
                    ? byStack.computeIfAbsent(ChangeGroup.stack(change), any -> verifiedHead(change))
                    : Optional.empty();
        }

        private void fetch(ChangeRepository repository) {
            fetched = false;
            byStack.clear();
            uids.clear();
            changes.eachOutline(other -> {
                if (other.getStatus() == null) {
                    uids.add(other.getMetadata().getUid());
                }
            });
            ports.repositories().apply(repository).refresh();
            fetched = true;
        }

        /** Only settings that are in force may name the base branch. */
        private Optional<String> verifiedHead(InfrastructureChange change) {
            return new ChangeContextLoader(ports).withLastFetch(change)
                            instanceof ChangeContextLoader.Found.Set(var context)
                    ? context.refs().at(context.baseRef())
                    : Optional.empty();
        }
    }
}
