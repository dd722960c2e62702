package dev.holdpoint.api;

/** Why a drift check's plan would change a resource. */
public enum DriftCause {
    ChangedOutside,
    DeletedOutside,
    /** The refresh found no difference, so the desired values have changed. */
    Other
}
