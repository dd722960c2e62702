package dev.holdpoint.attestor.copies;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.copies.CopyStores;
import dev.holdpoint.ports.copies.StoredStates;
import dev.holdpoint.ports.state.StateVersions;
import java.util.Optional;

/** The adapters and keys with which the attestor copies states, and expires those that have a copy. */
public record CopyDependencies(CopyStores stores, StoredStates states, StateVersions versions, CopyArchive.Keys keys) {
    /**
     * The repository's copies. Only the attestor's current key counts, so after a rotation each state is copied again.
     *
     * @param repository must be in force and have {@code spec.stateCopies}
     */
    public CopyArchive archive(ChangeRepository repository) {
        return new CopyArchive(stores.of(repository), keys.signer().key()::equals);
    }

    /** Empty for a repository without {@code spec.stateCopies}. */
    public Optional<CopyArchive> archiveIfConfigured(ChangeRepository repository) {
        return repository.getSpec().stateCopies == null ? Optional.empty() : Optional.of(archive(repository));
    }
}
