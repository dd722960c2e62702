package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.hook.CodingAgent;
import dev.holdpoint.cli.hook.HookScope;
import java.util.Collection;

/** Holdpoint's section of {@code AGENTS.md}, and of the files that some agents read instead. */
final class AgentInstructions {
    private static final String SHARED = HookScope.FILE;
    private static final String BEGIN = HookScope.MARKER;
    private static final String END = "<!-- holdpoint:end -->";
    private static final String SECTION = BEGIN + """

            ## Infrastructure changes

            Holdpoint plans and applies this repository's infrastructure, after review. You need no cloud credentials. Use the `holdpoint` MCP tools in parentheses if you have them.

            1. Look: `holdpoint resources STACK` (`list_stacks`, `list_resources`) shows what exists.
            2. Edit the configuration, and `git add` new files.
            3. Validate: `terraform init -backend=false && terraform validate`, or the same with `tofu`, if it is installed.
            4. Draft: `holdpoint propose --draft --title '...' --reason '...'` (`propose_change` with `draft`) plans your edits and calls no reviewer. It replaces `terraform plan`.
            5. Read the diff and the findings. Correct the files and draft again (`revise_change`) until the plan does only what you intend.
            6. Ready: `holdpoint ready NAME` (`ready_change`) calls the reviewers. Give the user the pull request's URL.

            - If the stack allows no drafts, propose without `--draft`.
            - If you cannot reach the cluster, push a branch and open an ordinary pull request. Never use the user's kubeconfig.
            - Declare intended deletes and replacements, such as `--expect delete:aws_instance=1`. Undeclared ones are refused.
            - `holdpoint why NAME` says what a change is waiting for.
            - If a reviewer rejects it, `holdpoint status NAME` quotes their comments. Correct the files and propose again; the pull request stays the same.
            - Never apply, destroy, import or edit state yourself, and never delete through a cloud's CLI. Use `import`, `moved` and `removed` blocks.
            - Never approve a change, allow its plan, sign settings or merge its pull request, also not with the user's login. People approve, and Holdpoint merges.
            """ + END;

    private AgentInstructions() {}

    static void addTo(ConfigFiles files, Collection<CodingAgent> agents) {
        files.edit(SHARED, AgentInstructions::withSection);
        if (agents.contains(CodingAgent.CLAUDE)) {
            share(files, "CLAUDE.md");
            // Started in a subfolder, Claude Code does not expand the import.
            if (!files.isLink("CLAUDE.md")) {
                files.edit("CLAUDE.md", AgentInstructions::withSection);
            }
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
