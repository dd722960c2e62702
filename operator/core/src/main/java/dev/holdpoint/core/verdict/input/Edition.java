package dev.holdpoint.core.verdict.input;

/** The one switch for behaviour that loosens a released setting. A released edition never changes. */
public enum Edition {
    FIRST(1),
    SECOND(2),
    THIRD(3);

    private final int number;

    Edition(int number) {
        this.number = number;
    }

    /** As a policy writes it. */
    public int number() {
        return number;
    }

    /** @param number of a policy; null if it has none */
    public static Edition of(Integer number) {
        if (number == null || number < 2) {
            return FIRST;
        }
        return number == 2 ? SECOND : THIRD;
    }

    public boolean includes(Edition other) {
        return compareTo(other) >= 0;
    }
}
