package dev.holdpoint.ports.forge;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.ports.Stalled;

/** Gives the forge of a repository. */
@FunctionalInterface
public interface Forges {
    /** For a process that has no forge token. */
    Forges NONE = repository -> {
        throw new Stalled("this process has no token for the forge of ChangeRepository "
                + repository.getMetadata().getName());
    };

    /**
     * The same object for the same settings.
     *
     * @param repository signed and in force, with {@code spec.forge}: the token is sent to the address that it names
     * @throws Stalled if the address or the token is missing or wrong
     */
    Forge of(ChangeRepository repository);
}
