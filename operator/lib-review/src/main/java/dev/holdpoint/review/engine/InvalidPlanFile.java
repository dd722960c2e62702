package dev.holdpoint.review.engine;

import java.io.Serial;

/**
 * Signals bytes that are not an acceptable plan file. This package's public methods convert it to a result, so it never
 * leaves the package.
 */
final class InvalidPlanFile extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    InvalidPlanFile(String why) {
        super(why);
    }
}
