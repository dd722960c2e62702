package dev.holdpoint.cli.hook;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdpoint.cli.ShellWord;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Finds the shell command in the JSON that an agent sends. One reader serves all agents, because Cursor also runs the
 * hooks that are configured for Claude Code. Jackson's object mapper would take longer to load than the hook may take.
 */
final class HookInput {
    private static final int MOST_BYTES = 8 << 20;
    private static final Set<String> SHELL_TOOLS = Set.of(
            "",
            "Bash",
            "bash",
            "PowerShell",
            "powershell",
            "Shell",
            "shell",
            "local_shell",
            "exec_command",
            "run_shell_command");

    private static final Set<String> FOLDER_FIELDS = Set.of("cwd", "workdir", "dir_path");

    private final List<String> folders = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();
    private String tool = "";

    private HookInput() {}

    static HookInput read(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MOST_BYTES + 1);
        if (bytes.length > MOST_BYTES) {
            throw new UnreadableCall("the hook's input is larger than 8 MiB");
        }
        HookInput input = new HookInput();
        try (JsonParser json = new JsonFactory().createParser(bytes)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new UnreadableCall("the hook's input is not a JSON object");
            }
            input.object(json, true);
            if (json.nextToken() != null) {
                throw new UnreadableCall("the hook's input has more than one JSON value");
            }
        } catch (JsonProcessingException e) {
            // Jackson's message would quote the input.
            throw new UnreadableCall("the hook's input is not valid JSON");
        }
        return input;
    }

    /** The agent's working folder, and the folder in which the command is to run. */
    List<String> folders() {
        return folders;
    }

    /** The command lines of the call; none if it is for a tool that runs no commands. */
    List<String> commands() {
        if (commands.isEmpty() && SHELL_TOOLS.contains(tool)) {
            throw new UnreadableCall("the hook's input has no text in `command` or `tool_input.command`");
        }
        // Codex sends the text of a file edit as this tool's command.
        if (tool.equals("apply_patch")) {
            return List.of();
        }
        return tool.equalsIgnoreCase("PowerShell")
                ? commands.stream().map(PowerShellText::asBash).toList()
                : commands;
    }

    private void object(JsonParser json, boolean top) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            JsonToken value = json.nextToken();
            if (field.equals("command") && value == JsonToken.VALUE_STRING) {
                commands.add(json.getText());
            } else if (field.equals("command") && value == JsonToken.START_ARRAY) {
                commands.add(argumentList(json));
            } else if (top
                    && (field.equals("tool_name") || field.equals("toolName"))
                    && value == JsonToken.VALUE_STRING) {
                tool = json.getText();
            } else if (top
                    && (field.equals("tool_input") || field.equals("toolArgs"))
                    && value == JsonToken.START_OBJECT) {
                object(json, false);
            } else if (top && field.equals("toolArgs") && value == JsonToken.VALUE_STRING) {
                // Copilot may send the arguments as JSON in a string. Those of other tools need not be JSON.
                if (json.getText().stripLeading().startsWith("{")) {
                    try (JsonParser arguments = new JsonFactory().createParser(json.getText())) {
                        arguments.nextToken();
                        object(arguments, false);
                    }
                }
            } else if (FOLDER_FIELDS.contains(field) && value == JsonToken.VALUE_STRING) {
                folders.add(json.getText());
            } else {
                json.skipChildren();
            }
        }
    }

    private static String argumentList(JsonParser json) throws IOException {
        StringJoiner line = new StringJoiner(" ");
        while (json.nextToken() == JsonToken.VALUE_STRING) {
            line.add(ShellWord.of(json.getText()));
        }
        if (json.currentToken() != JsonToken.END_ARRAY) {
            throw new UnreadableCall("the list in `command` contains a value that is not text");
        }
        return line.toString();
    }
}
