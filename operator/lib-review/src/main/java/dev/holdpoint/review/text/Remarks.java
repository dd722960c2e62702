package dev.holdpoint.review.text;

/** Remarks that other components write and a review or comment must recognize. */
public final class Remarks {
    public static final String HARDENING_IN_AUDIT =
            "Cluster hardening is in Audit: a cluster administrator can bypass Holdpoint's checks, though an agent cannot.";

    private Remarks() {}

    /** For the review of one stack of a pull request that edits several. */
    public static String severalStacks(int stacks) {
        return "The pull request changes " + stacks + " stacks. Each of the others has a plan of its own";
    }
}
