package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.hook.CodingAgent;
import java.util.Collection;

/** Holdpoint's section of {@code AGENTS.md}, and of the files that some agents read instead. */
final class AgentInstructions {
    private static final String SHARED = "AGENTS.md";
    private static final String BEGIN = "<!-- holdpoint:begin -->";
    private static final String END = "<!-- holdpoint:end -->";
    private static final String SECTION = BEGIN + """

            ## Infrastructure changes

            Holdpoint plans and applies this repository's infrastructure, after review.

            - Edit the configuration, then run `holdpoint propose --title '...' --reason '...'`. Give the user the pull request's URL.
            - If you have the `holdpoint` MCP server, its tools do the same: `propose_change`, `get_change`, `revise_change`, `wait_for_change`.
            - Declare intended deletes and replacements, such as `--expect delete:aws_instance=1`. Undeclared ones are refused.
            - If the change is refused, read the findings, correct the files, and propose again. `holdpoint why NAME` says what a change is waiting for.
            - If a reviewer rejects it, `holdpoint status NAME` quotes their comments. Correct the files and propose again; the pull request stays the same.
            - Never apply, destroy, import or edit state yourself, and never delete through a cloud's CLI. Use `import`, `moved` and `removed` blocks.
            - Never approve a change, allow its plan, sign settings or merge its pull request, also not with the user's login. People approve, and Holdpoint merges.
            """ + END;

    private AgentInstructions() {}

    static void addTo(ConfigFiles files, Collection<CodingAgent> agents) {
        files.edit(SHARED, AgentInstructions::withSection);
        if (agents.contains(CodingAgent.CLAUDE)) {
            share(files, "CLAUDE.md");
        }
        if (agents.contains(CodingAgent.GEMINI)) {
            share(files, "GEMINI.md");
        }
    }

    /** A new file imports the shared one. An existing file gets only the section, unless it has that import. */
    private static void share(ConfigFiles files, String name) {
        if (!files.isLink(name)) {
            files.edit(name, text -> {
                if (!files.exists(name) && !files.isLink(SHARED)) {
                    return "@./" + SHARED + "\n";
                }
                return text.contains("@" + SHARED) || text.contains("@./" + SHARED) ? text : withSection(text);
            });
        }
    }

    private static String withSection(String text) {
        int begin = text.indexOf(BEGIN);
        int end = text.indexOf(END);
        if (begin < 0 && end < 0) {
            return (text.isBlank() ? "" : text.stripTrailing() + "\n\n") + SECTION + "\n";
        }
        if (begin < 0 || end < begin || begin != text.lastIndexOf(BEGIN)) {
            throw new ConfigFiles.NotEditable("expected one " + BEGIN + ", followed by " + END);
        }
        return text.substring(0, begin) + SECTION + text.substring(end + END.length());
    }
}
