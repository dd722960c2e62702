package dev.holdpoint.api;

/** Why a run does not start or end. */
public enum ObstacleName {
    PodDenied,
    PodPending,
    PodLost,
    NodeLost,
    Overdue,
    Stopping,
    LockHeld
}
