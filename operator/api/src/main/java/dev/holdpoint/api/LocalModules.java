package dev.holdpoint.api;

/** The local modules outside the stack's folder that a change may edit. */
public enum LocalModules {
    Listed,
    Called
}
