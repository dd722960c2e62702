package dev.holdpoint.api;

/** How one test of a stack check ended. */
public enum CheckOutcome {
    Passed,
    /** Worth a look, and changes can work. */
    Warning,
    /** Changes work, with less protection. */
    Unprotected,
    Failed
}
