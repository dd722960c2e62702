package dev.holdpoint.core.scan;

/**
 * What the scan saw before any code of a configuration runs.
 *
 * @param rule stable name
 * @param file path from the root of the repository, printable
 * @param line from 1; 0 when the whole file is meant
 * @param column from 1, in characters; 0 when the whole line is meant
 * @param saw what was seen, without values
 * @param remedy what to do instead
 * @param weight what follows
 */
public record ScanFinding(String rule, String file, int line, int column, String saw, String remedy, Weight weight) {
    /** The rule for a credential in a pushed file. */
    public static final String CREDENTIAL = "credential-pushed";

    /** Tells the verdict that the baseline has every capability with the same files and inputs. No review shows it. */
    public static final ScanFinding BASELINE_UNCHANGED =
            new ScanFinding("", "(all)", 0, 0, "all capabilities are as in the baseline.", "", Weight.NOTE);

    /** What follows from a finding. */
    public enum Weight {
        /** The configuration may not be planned. */
        REFUSE,
        /** People must look: the stack permits it, and no plan shows it. */
        ASK,
        /** Worth knowing; where it has an effect, the plan shows it. */
        NOTE
    }

    /** One line for people. */
    public String text() {
        return rule + ": " + place() + ": " + saw + " " + remedy;
    }

    /** File and, where they are meant, line and column. */
    public String place() {
        return file + (line > 0 ? ":" + line : "") + (column > 0 ? ":" + column : "");
    }
}
