package dev.holdpoint.attestor.backend;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.backend.BackendStores;

/** The adapter with which the attestor reaches backends, and the key with which it marks the states that it writes there. */
public record BackendDependencies(BackendStores stores, SshSigner signer) {}
