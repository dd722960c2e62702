package dev.holdpoint.cli.ci;

/**
 * One place in a CI file that needs an edit.
 *
 * @param line from 1; 0 for the whole file
 */
public record CiFinding(String file, int line, String problem, CiRemedy remedy) {
    /** @param filter the lines to add; empty if the text says it all */
    public record CiRemedy(String text, String filter) {}

    /** Holdpoint applies before it merges, so a later apply would use a stale state. */
    static final CiRemedy AT_CUTOVER = new CiRemedy(
            "Remove these at the cutover. Until then, do not start them for Holdpoint's pull requests.", "");

    public String place() {
        return file + (line == 0 ? "" : ":" + line);
    }
}
