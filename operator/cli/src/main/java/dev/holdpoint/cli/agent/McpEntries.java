package dev.holdpoint.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.AgentCredential;
import dev.holdpoint.cli.hook.CodingAgent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Registers the MCP server in an agent's settings. An existing entry keeps its launcher and its own arguments.
 *
 * @param recordsKubeconfig whether a credential is being recorded, which an entry's {@code --kubeconfig} would override
 * @param allowTools whether the agent may call the tools without asking
 */
record McpEntries(HoldpointProgram program, boolean recordsKubeconfig, boolean allowTools) {
    private static final String SERVER = "/mcpServers/holdpoint/";
    private static final String CLAUDE_TOOLS = "mcp__holdpoint";

    /** Starts the batch file on Windows, which some agents cannot do by themselves. */
    private static final List<String> THROUGH_CMD = List.of("cmd", "/c", "call");

    /** Codex hides unlisted variables from a server, and a login plugin would then sign in as another identity. */
    private static final List<String> CODEX_VARIABLES = List.of(
            "KUBECONFIG",
            "JAVA_HOME",
            AgentCredential.VARIABLE,
            "AWS_PROFILE",
            "AWS_REGION",
            "AWS_CONFIG_FILE",
            "AWS_SHARED_CREDENTIALS_FILE",
            "AWS_ROLE_ARN",
            "AWS_WEB_IDENTITY_TOKEN_FILE",
            "AWS_ACCESS_KEY_ID",
            "AWS_SECRET_ACCESS_KEY",
            "AWS_SESSION_TOKEN",
            "CLOUDSDK_CONFIG",
            "GOOGLE_APPLICATION_CREDENTIALS",
            "AZURE_CONFIG_DIR");

    void addTo(ConfigFiles files, AgentFiles place) {
        if (allowTools && place.agent() == CodingAgent.CLAUDE) {
            files.edit(place.hooks(), McpEntries::withClaudePermission);
        }
        if (place.user() && !needsUserEntry(place.agent())) {
            return;
        }
        switch (place.agent()) {
            case CLAUDE, COPILOT ->
                files.edit(place.user() ? place.file("mcp-config.json") : ".mcp.json", text -> json(text, false));
            case CODEX -> files.edit(place.file("config.toml"), this::toml);
            case CURSOR -> files.edit(place.file("mcp.json"), text -> json(text, false));
            case GEMINI -> files.edit(place.hooks(), text -> json(text, allowTools));
        }
    }

    /**
     * A user's server starts in every folder, so it is added only where the project's is ignored: by Gemini in a subfolder, and
     * by Codex and Copilot when nobody is there to trust the checkout.
     */
    private boolean needsUserEntry(CodingAgent agent) {
        return switch (agent) {
            case GEMINI -> true;
            case CODEX, COPILOT -> allowTools;
            case CLAUDE, CURSOR -> false;
        };
    }

    private static String withClaudePermission(String text) {
        JsonConfig config = new JsonConfig(text);
        if (!strings(config.at("/permissions/allow")).contains(CLAUDE_TOOLS)) {
            config.append("/permissions/allow", CLAUDE_TOOLS);
        }
        return config.text();
    }

    private String json(String text, boolean trust) {
        JsonConfig config = new JsonConfig(text);
        commandLine(key -> config.at(SERVER + key), (key, value) -> config.set(SERVER + key, value));
        if (trust) {
            config.set(SERVER + "trust", true);
        }
        return config.text();
    }

    private String toml(String text) {
        CodexServerTable table = new CodexServerTable(text);
        commandLine(table::get, table::set);
        // A list that the user has edited stays. Earlier releases wrote the first two names.
        JsonNode variables = table.get("env_vars");
        if (table.get("url").isMissingNode()
                && (variables.isMissingNode() || strings(variables).equals(CODEX_VARIABLES.subList(0, 2)))) {
            table.set("env_vars", CODEX_VARIABLES);
        }
        if (allowTools) {
            table.set("default_tools_approval_mode", "approve");
            // Otherwise Codex starts its work before the server has listed its tools.
            table.set("required", true);
        }
        return table.text();
    }

    private void commandLine(Function<String, JsonNode> get, BiConsumer<String, Object> set) {
        List<String> args = strings(get.apply("args"));
        String command = get.apply("command").asText();
        List<String> words = new ArrayList<>();
        if (command.isEmpty() && args.isEmpty() && get.apply("url").isMissingNode()) {
            words.addAll(program.programs().windows() ? THROUGH_CMD : List.of());
            words.addAll(List.of(program.name(), "mcp"));
        } else {
            words.add(command);
            words.addAll(args);
            update(words);
        }
        if (!words.getFirst().equals(command)) {
            set.accept("command", words.getFirst());
        }
        if (!words.subList(1, words.size()).equals(args)) {
            set.accept("args", words.subList(1, words.size()));
        }
    }

    private void update(List<String> words) {
        int mcp = words.indexOf("mcp");
        if (mcp < 1) {
            if (recordsKubeconfig) {
                throw new ConfigFiles.NotEditable(
                        "the args of the server \"holdpoint\" are not a plain list of strings with \"mcp\", so they may name another kubeconfig");
            }
            return;
        }
        if ((mcp == 1 || words.subList(0, mcp - 1).equals(THROUGH_CMD)) && program.replaces(words.get(mcp - 1))) {
            words.set(mcp - 1, program.name());
        }
        if (recordsKubeconfig) {
            List<String> own = words.subList(mcp, words.size());
            own.removeIf(arg -> arg.startsWith("--kubeconfig="));
            int old = own.indexOf("--kubeconfig");
            if (old >= 0) {
                own.subList(old, Math.min(old + 2, own.size())).clear();
            }
        }
    }

    private static List<String> strings(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
