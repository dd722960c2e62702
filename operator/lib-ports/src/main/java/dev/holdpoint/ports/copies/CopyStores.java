package dev.holdpoint.ports.copies;

import dev.holdpoint.api.ChangeRepository;

/** Opens the bucket that a repository names. */
@FunctionalInterface
public interface CopyStores {
    /** @param repository must have {@code spec.stateCopies} and be in force, because it says where credentials are sent */
    CopyStore of(ChangeRepository repository);
}
