package dev.holdpoint.core.flow;

/** A state of a run for which the pull request shows the cause and the command that helps. */
public enum RunObstacle {
    /** The API server refuses to create the run's pod. */
    POD_DENIED,
    /** The run's pod has no node, or cannot pull an image. */
    POD_PENDING,
    /** The apply pod is gone, and still has the state lock. */
    POD_LOST,
    /** The apply pod's node does not respond. */
    NODE_LOST,
    /** The apply takes longer than the stack's limit. */
    OVERDUE,
    /** The engine was interrupted, and has not exited yet. */
    STOPPING,
    /** Another change has the stack's state lock. */
    LOCK_HELD
}
