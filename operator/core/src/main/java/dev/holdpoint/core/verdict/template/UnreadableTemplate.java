package dev.holdpoint.core.verdict.template;

/** A template whose resources cannot be determined. The message completes "the template", and quotes none of it. */
final class UnreadableTemplate extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnreadableTemplate(String why) {
        super(why, null, false, false);
    }

    static void unless(boolean readable, String why) {
        if (!readable) {
            throw new UnreadableTemplate(why);
        }
    }
}
