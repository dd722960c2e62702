package dev.holdpoint.api;

/** The result of one drift check. */
public enum DriftResult {
    Clean,
    Drifted,
    Failed,
    NeverApplied
}
