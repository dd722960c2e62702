package dev.holdpoint.e2e.forge;

import java.util.List;

/** One version of an agent's proposal in {@link BusyDayTest}, and what people decided about it. */
final class DayProposal {
    final String name;
    final String agent;
    final List<String> files;
    final int resource;
    final String value;

    /** The base commit and the agent's own commit, as plain Git made it. */
    String fork = "";

    String commit = "";

    boolean rejected;
    boolean rejectionSigned;

    /** Whether it was revised or closed. */
    boolean abandoned;

    /** Whether its approval meets the conditions for being kept. */
    boolean approved;

    /** The plans that its approver has approved last. */
    List<String> approvedPlans = List.of();

    /** Whether the roles were restarted since it was opened, and so may not know an outdated round. */
    boolean restarted;

    DayProposal(String name, String agent, List<String> files, int resource, String value) {
        this.name = name;
        this.agent = agent;
        this.files = files;
        this.resource = resource;
        this.value = value;
    }

    /** The text of a file with this proposal's edit. */
    String edit(String text) {
        return text.replaceFirst("(\"r" + resource + "\" \\{\n  input = ).*", "$1\"" + value + "\" # " + name);
    }

    @Override
    public String toString() {
        return name + " (r" + resource + " in " + files + ")";
    }
}
