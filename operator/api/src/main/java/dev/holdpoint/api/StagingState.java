package dev.holdpoint.api;

/** How a plan stands with the staging stack. */
public enum StagingState {
    /** The plan changes no input that the staging stack uses. */
    NotNeeded,
    Waiting,
    Soaking,
    Passed,
    /** Two people signed that the plan need not wait. */
    Skipped,
    /** The staging stack is unknown, or the stacks name each other. */
    Invalid
}
