package dev.holdpoint.cli;

import dev.holdpoint.core.text.ShellQuoting;

/** Quotes text for a command that is printed for the user to paste into a shell. */
public final class ShellWord {
    private ShellWord() {}

    /** The text as one word; quoted only if it must be. */
    public static String of(Object value) {
        return ShellQuoting.word(value.toString());
    }
}
