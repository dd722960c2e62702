package dev.holdpoint.attestor.versions;

import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.Changes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The use that open changes make of one stack's state.
 *
 * @param secrets those that a restore or an import names
 * @param since creation of the oldest open change of the stack, or of a stack that reads its outputs
 */
record OpenChangeReferences(Set<String> secrets, Optional<Instant> since) {

    static OpenChangeReferences of(Changes changes, String stack, List<String> readers) {
        Set<String> secrets = new HashSet<>();
        List<Instant> created = new ArrayList<>();
        Stream.concat(Stream.of(stack), readers.stream())
                .forEach(name -> changes.eachOpen(name, change -> {
                    created.add(Instant.parse(change.getMetadata().getCreationTimestamp()));
                    ChangeOperation.of(change).storedState().ifPresent(state -> secrets.addAll(state.secrets));
                }));
        return new OpenChangeReferences(secrets, created.stream().min(Comparator.naturalOrder()));
    }
}
