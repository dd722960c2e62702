package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;

/**
 * The way to something inside a thing: names and indices joined by dots. Whoever writes a plan chooses the names, and a long one may
 * stand above a million values; so of a long way a digest stands for the middle. Findings show no more than the beginning.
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
