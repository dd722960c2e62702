package dev.holdpoint.core.apply;

/** Whether a stack's signed settings let Holdpoint apply. */
public enum StackMode {
    /** Approved plans are applied and merged. */
    ENFORCE,
    /** Plans are reviewed as advice. The team's own pipeline applies. */
    OBSERVE
}
