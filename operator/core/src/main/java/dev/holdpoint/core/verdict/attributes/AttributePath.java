package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;

/**
 * Builds the path to a value inside a resource: names and indices joined by dots. The plan's author chooses the names,
 * and one long name may prefix a million values, so a digest replaces the middle of a long path. Findings show only the
 * beginning.
 */
public final class AttributePath {
    /** Real ones have a hundred characters. */
    private static final int LONGEST = 500;

    private static final int BEGINNING = 250;
    private static final int END = 100;

    private AttributePath() {}

    /** @param path empty for the thing itself */
    public static String below(String path, String name) {
        String whole = path.isEmpty() ? name : path + "." + name;
        return whole.length() <= LONGEST
                ? whole
                : whole.substring(0, BEGINNING)
                        + "…"
                        + Sha256.of(whole.getBytes(StandardCharsets.UTF_8)).hex()
                        + "."
                        + whole.substring(whole.length() - END);
    }
}
