package dev.holdpoint.api;

/** How far the two roles are in replacing the Job of an apply. */
public enum RequeueState {
    Requested,
    Confirmed
}
