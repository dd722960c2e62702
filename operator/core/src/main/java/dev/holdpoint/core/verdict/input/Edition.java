package dev.holdpoint.core.verdict.input;

/** The one switch for behaviour that loosens a released setting. A released edition never changes. */
public enum Edition {
    FIRST,
    SECOND;

    /** @param number of a policy; null if it has none */
    public static Edition of(Integer number) {
        return number != null && number >= 2 ? SECOND : FIRST;
    }

    public boolean includes(Edition other) {
        return compareTo(other) >= 0;
    }
}
