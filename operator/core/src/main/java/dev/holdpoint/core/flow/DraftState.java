package dev.holdpoint.core.flow;

/** Whether a change is a draft, which is planned without calling reviewers. */
public enum DraftState {
    NONE,
    DRAFT,
    /** Marked ready, while the status still has the draft's plan or refusal. */
    MARKED_READY
}
