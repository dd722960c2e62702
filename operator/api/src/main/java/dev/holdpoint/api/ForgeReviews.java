package dev.holdpoint.api;

/** Whether a review of the pull request counts as an approval or rejection. */
public enum ForgeReviews {
    Ignore,
    Count
}
