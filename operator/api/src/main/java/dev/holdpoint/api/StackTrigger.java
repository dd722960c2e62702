package dev.holdpoint.api;

/** An event for which Holdpoint itself opens a change. */
public enum StackTrigger {
    PullRequest,
    BaseBranch
}
