package dev.holdpoint.api;

/** A tier at which a policy may keep approvals across rounds. */
public enum KeptTier {
    Low,
    Normal
}
