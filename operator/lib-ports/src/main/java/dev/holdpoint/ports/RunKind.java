package dev.holdpoint.ports;

import java.util.Locale;

/** The kinds of run. */
public enum RunKind {
    PLAN,
    RENDER,
    APPLY;

    /** The word in names, labels and arguments. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
