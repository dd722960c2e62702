package dev.holdpoint.core.scan;

/** The flow of secrets through a configuration cannot be followed. The message says why. */
final class Undecidable extends RuntimeException {
    private static final long serialVersionUID = 1;

    Undecidable(String why) {
        super(why, null, false, false);
    }
}
