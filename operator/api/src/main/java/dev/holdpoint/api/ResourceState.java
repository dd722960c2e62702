package dev.holdpoint.api;

/** How far an apply has come with one resource. */
public enum ResourceState {
    Failed,
    Incomplete,
    InProgress,
    Done,
    Pending,
    NotStarted
}
