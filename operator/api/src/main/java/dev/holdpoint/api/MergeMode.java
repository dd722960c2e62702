package dev.holdpoint.api;

/** How applied edits reach the base branch. */
public enum MergeMode {
    /** The operator pushes a merge commit. */
    Push,
    /** The forge merges the pull request with the repository's own method. */
    PullRequest
}
