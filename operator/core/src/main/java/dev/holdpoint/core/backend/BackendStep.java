package dev.holdpoint.core.backend;

import java.util.Optional;

/** The next step for a stack's backend. Each write is conditional on what the snapshot shows. */
public sealed interface BackendStep {
    /** Takes one kind of lock, or changes what it says. */
    record Lock(LockKind kind, OwnLock lock, Optional<BackendLock> replaced) implements BackendStep {}

    record Unlock(BackendLock lock) implements BackendStep {}

    record RemoveChecksum(String md5) implements BackendStep {}

    /** @param replaced the object's revision; empty if there is no object */
    record WriteState(BackendMark state, Optional<String> replaced) implements BackendStep {}

    record AddChecksum(String md5) implements BackendStep {}

    /** @param meanwhile the status if the ledger cannot be written */
    record Append(BackendMode mode, Optional<BackendStatus> meanwhile) implements BackendStep {}

    /** Nothing is left to do until a fact changes. */
    record Rest(BackendStatus status) implements BackendStep {}
}
