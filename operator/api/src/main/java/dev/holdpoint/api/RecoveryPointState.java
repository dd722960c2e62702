package dev.holdpoint.api;

/** Whether a resource has a recovery point that lets it be destroyed. */
public enum RecoveryPointState {
    Available,
    InProgress,
    Missing,
    Unknown
}
