package dev.holdpoint.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.core.testing.Seeds;
import java.util.function.LongConsumer;
import org.opentest4j.TestAbortedException;

/** Seeds beyond those that every run tries. */
public final class Tries {
    private Tries() {}

    /** With {@code -Dholdpoint.full=true}; {@code -Dholdpoint.seed=N} begins with that one. */
    public static void more(int many, LongConsumer play) {
        assumeTrue(Boolean.getBoolean("holdpoint.full"), many + " more seeds run with -Dholdpoint.full=true");
        long first = Seeds.ofCommit();
        for (long seed = first; seed < first + many; seed++) {
            named(seed, play);
        }
    }

    /** A failure names its seed, so that it can be kept. */
    public static void named(long seed, LongConsumer play) {
        try {
            play.accept(seed);
        } catch (TestAbortedException e) {
            // Something is missing on this machine, and the test says what.
            throw e;
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }
}
