package dev.holdpoint.e2e.suites;

/** Keeps servers out of {@code ./holdpoint test --fast}. */
public final class FastSuite {
    private FastSuite() {}

    /** Fails the calling test if it runs in the fast suite. */
    public static void forbid(String server) {
        if ("fast".equals(System.getProperty("e2e.suite"))) {
            throw new IllegalStateException("This test asks for " + server
                    + ", but the fast suite starts no server. Move the test to another suite in e2e/suites.txt.");
        }
    }
}
