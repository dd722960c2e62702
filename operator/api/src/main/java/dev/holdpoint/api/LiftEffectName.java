package dev.holdpoint.api;

/** An effect on a resource that a lift allows. */
public enum LiftEffectName {
    Destroy,
    Forget,
    Move,
    Import,
    Unprotect,
    DeleteData
}
