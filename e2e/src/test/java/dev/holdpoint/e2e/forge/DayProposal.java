package dev.holdpoint.e2e.forge;

import java.util.List;

/** One version of an agent's proposal in {@link OnBusyStacks}. */
final class DayProposal {
    final String name;
    final String agent;
    final List<String> files;
    final int resource;
    final String value;

    /** The base commit that the agent edited. */
    String fork = "";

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
