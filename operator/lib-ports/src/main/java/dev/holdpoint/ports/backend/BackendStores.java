package dev.holdpoint.ports.backend;

import dev.holdpoint.api.ChangeRepository;

/** Opens a stack's backend with the login for its repository's state copies. */
@FunctionalInterface
public interface BackendStores {
    /** @param backend must be from settings that are in force, because it says where credentials and states are sent */
    BackendStore open(ChangeRepository repository, S3Backend backend);
}
