package dev.holdpoint.core.scan.hcl;

/** The result of parsing a configuration file. */
public sealed interface HclReading {
    /** All of it was understood. */
    record Read(Body body) implements HclReading {}

    /**
     * Some of it was not.
     *
     * @param at the first character that was not understood
     * @param why what was expected, without the text itself
     */
    record Bad(Spot at, String why) implements HclReading {}
}
