package dev.holdpoint.e2e.forge;

import java.util.List;

/**
 * One version of a pull request in {@link BusyDayTest}. Each proposal of an agent, and each push or rebase of a person, makes one.
 *
 * @param fork the commit of the base branch that its author started from
 */
record DayRevision(String name, String fork, List<DayEdit> edits) {
    @Override
    public String toString() {
        return name + " " + edits;
    }
}
