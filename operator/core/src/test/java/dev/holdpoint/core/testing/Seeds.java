package dev.holdpoint.core.testing;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;

/** The seed of randomized tests. One commit always gets the same result, and each new commit tries other inputs. */
public final class Seeds {
    private static final long SEED = chosen();

    private Seeds() {}

    /** {@code -Dholdpoint.seed=N} if given, else the first eight hex digits of HEAD; 0 outside a Git clone. */
    public static long ofCommit() {
        return SEED;
    }

    private static long chosen() {
        String given = System.getProperty("holdpoint.seed");
        return given == null ? ofHead() : Long.parseLong(given);
    }

    private static long ofHead() {
        try {
            Process git = new ProcessBuilder(
                            "git", "-C", System.getProperty("holdpoint.root", "."), "rev-parse", "HEAD")
                    .redirectError(Redirect.DISCARD)
                    .start();
            String head = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return head.matches("[0-9a-f]{40,}") ? Long.parseLong(head.substring(0, 8), 16) : 0;
        } catch (IOException e) {
            throw new IllegalStateException("git cannot be started; install it or pass -Dholdpoint.seed=N", e);
        }
    }
}
