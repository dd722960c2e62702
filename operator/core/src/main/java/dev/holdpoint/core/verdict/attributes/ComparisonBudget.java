package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.verdict.catalog.Glob;

/**
 * Limits the pairwise comparisons that a rule makes for one plan. The plan's author controls its size, and comparing
 * ten thousand statements with ten thousand others takes minutes. The budget counts steps, not time, so every component
 * stops at the same point. Anything left uncompared requires approval and is never skipped silently.
 */
public final class ComparisonBudget {
    /** Less than a second on any machine. The longest policy that AWS takes needs half of it where each statement changes. */
    private static final double MOST = 1 << 26;

    /** For each thing of a plan besides: a large plan may take longer. */
    private static final double PER_RESOURCE = 1 << 16;

    /** Calling anything at all. */
    private static final int CALL = 16;

    private final double most;
    private double spent;

    /** @param resources that the plan changes */
    public ComparisonBudget(int resources) {
        this.most = MOST + resources * PER_RESOURCE;
    }

    /** Counts these steps, each some nanoseconds; false from where it is too much on. */
    public boolean allows(double steps) {
        spent += steps;
        return !isSpent();
    }

    /** Whether something was not compared, or will not be. */
    public boolean isSpent() {
        return spent > most;
    }

    /** The same as {@link Glob#matches}, as long as it may take. */
    public boolean matches(String pattern, String text) {
        int star = pattern.indexOf('*');
        // Behind a star all that follows is tried at each place of the text.
        double tried = star < 0 ? 0 : (double) (pattern.length() - star) * text.length();
        return allows(CALL + pattern.length() + tried) && Glob.matches(pattern, text);
    }
}
