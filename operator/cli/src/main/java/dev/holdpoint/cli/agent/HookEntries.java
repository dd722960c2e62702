package dev.holdpoint.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.hook.CodingAgent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Registers the hook in an agent's project settings. An entry that is already there keeps its command. */
final class HookEntries {
    /** The tools of Claude Code that run {@code tool_input.command} in a shell. */
    private static final List<String> CLAUDE_SHELLS = List.of("Bash", "Monitor", "PowerShell");

    private HookEntries() {}

    static void addTo(ConfigFiles files, CodingAgent agent, String program) {
        String command = ShellWord.of(program) + " hook " + agent;
        switch (agent) {
            case CLAUDE -> {
                add(
                        files,
                        ".claude/settings.json",
                        "PreToolUse",
                        agent,
                        group(String.join("|", CLAUDE_SHELLS), command));
                files.edit(
                        ".claude/settings.json",
                        text -> withAllShells(
                                text, group("", command).findValue("command").asText()));
            }
            case CODEX -> add(files, ".codex/hooks.json", "PreToolUse", agent, group("Bash", command));
            case GEMINI ->
                add(files, ".gemini/settings.json", "BeforeTool", agent, group("run_shell_command", command));
            case CURSOR -> {
                ObjectNode entry = JsonNodeFactory.instance.objectNode();
                entry.put("command", command).put("failClosed", true);
                add(files, ".cursor/hooks.json", "beforeShellExecution", agent, entry);
            }
        }
    }

    /** These agents run the command after any failure of a hook but exit code 2, also if the program is missing. */
    private static ObjectNode group(String tool, String command) {
        ObjectNode group = JsonNodeFactory.instance.objectNode().put("matcher", tool);
        group.putArray("hooks").addObject().put("type", "command").put("command", command + " || exit 2");
        return group;
    }

    private static boolean isOurs(String command, String written, CodingAgent agent) {
        return command.equals(written) || (command.contains("holdpoint") && command.contains(" hook " + agent));
    }

    /** Extends an entry that covers only some shell tools. Other hooks of its group keep their matcher. */
    private static String withAllShells(String text, String written) {
        JsonConfig config = new JsonConfig(text);
        JsonNode groups = config.at("/hooks/PreToolUse");
        List<String> missing = new ArrayList<>(CLAUDE_SHELLS);
        int last = -1;
        JsonNode hook = null;
        for (int i = 0; i < groups.size(); i++) {
            for (JsonNode one : groups.path(i).path("hooks")) {
                if (isOurs(one.path("command").asText(), written, CodingAgent.CLAUDE)) {
                    List<String> matched =
                            List.of(groups.path(i).path("matcher").asText().split("\\s*[|,]\\s*", -1));
                    missing.removeIf(tool -> Stream.of(tool, "", "*", ".*").anyMatch(matched::contains));
                    last = i;
                    hook = one;
                }
            }
        }
        if (hook != null && !missing.isEmpty()) {
            String tools = String.join("|", missing);
            if (groups.get(last).path("hooks").size() == 1) {
                config.set(
                        "/hooks/PreToolUse/" + last + "/matcher",
                        groups.get(last).path("matcher").asText() + "|" + tools);
            } else {
                ObjectNode group = JsonNodeFactory.instance.objectNode().put("matcher", tools);
                group.putArray("hooks").add(hook);
                config.append("/hooks/PreToolUse", group);
            }
        }
        return config.text();
    }

    private static void add(ConfigFiles files, String name, String event, CodingAgent agent, ObjectNode entry) {
        files.edit(name, text -> {
            JsonConfig config = new JsonConfig(text);
            if (agent == CodingAgent.CURSOR && config.at("/version").isMissingNode()) {
                config.set("/version", 1);
            }
            boolean present = config.at("/hooks/" + event).findValuesAsText("command").stream()
                    .anyMatch(command ->
                            isOurs(command, entry.findValue("command").asText(), agent));
            if (!present) {
                config.append("/hooks/" + event, entry);
            }
            return config.text();
        });
    }
}
