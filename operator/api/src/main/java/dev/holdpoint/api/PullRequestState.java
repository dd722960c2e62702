package dev.holdpoint.api;

/** The state of a pull request on its forge. */
public enum PullRequestState {
    Open,
    Closed,
    Merged,
    /** Still open on the forge, but this change no longer updates it. */
    Detached
}
