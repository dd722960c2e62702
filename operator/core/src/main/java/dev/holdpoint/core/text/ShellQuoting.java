package dev.holdpoint.core.text;

/** Quotes text for a POSIX shell. */
public final class ShellQuoting {
    private ShellQuoting() {}

    /** The text as one word; quoted only if it must be. */
    public static String word(String text) {
        return text.matches("[\\w./@:+,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
