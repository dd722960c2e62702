package dev.holdpoint.api;

/** How a plan that repairs a stack reads its resources. */
public enum RefreshMode {
    Only,
    Skip
}
