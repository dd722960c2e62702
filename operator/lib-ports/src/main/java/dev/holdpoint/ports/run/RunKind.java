package dev.holdpoint.ports.run;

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
