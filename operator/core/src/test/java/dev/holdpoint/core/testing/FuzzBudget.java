package dev.holdpoint.core.testing;

/** How many inputs a randomized test tries. */
public final class FuzzBudget {
    private static final int FAST_DIVISOR = 10;

    private FuzzBudget() {}

    /** The usual number, or a tenth of it, rounded up, in {@code ./holdpoint test --fast}. */
    public static int tries(int usual) {
        return Boolean.getBoolean("holdpoint.fast") ? Math.ceilDiv(usual, FAST_DIVISOR) : usual;
    }
}
