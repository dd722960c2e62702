package dev.holdpoint.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.hook.CodingAgent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Registers the MCP server in an agent's project settings. Only a given kubeconfig changes an existing entry.
 *
 * @param windows whether the launcher is a batch file, which some agents cannot start by themselves
 */
record McpEntries(String program, Optional<Path> kubeconfig, boolean windows) {
    private static final String SERVER = "/mcpServers/holdpoint";
    private static final Pattern TABLE =
            Pattern.compile("(?m)^[ \\t]*\\[ *mcp_servers *\\. *[\"']?holdpoint[\"']? *].*(?:\\n(?![ \\t]*\\[).*)*+");
    private static final Pattern OTHER_FORM = Pattern.compile(
            "(?m)^[ \\t]*(?:[\"']?mcp_servers[\"']? *=|(?:mcp_servers\\.)?[\"']?holdpoint[\"']? *[.=]|\\[.*[\"']mcp_servers)");
    private static final Pattern ARGS = Pattern.compile("(?m)^[ \\t]*args *= *(\\[[^#\\n]*])[ \\t]*(?:#.*)?$");

    void addTo(ConfigFiles files, CodingAgent agent) {
        switch (agent) {
            case CLAUDE -> files.edit(".mcp.json", this::json);
            case CODEX -> files.edit(".codex/config.toml", this::toml);
            case CURSOR -> files.edit(".cursor/mcp.json", this::json);
            case GEMINI -> files.edit(".gemini/settings.json", this::json);
        }
    }

    private String command() {
        return windows ? "cmd" : program;
    }

    private List<String> args() {
        List<String> args = new ArrayList<>(windows ? List.of("/c", "call", program, "mcp") : List.of("mcp"));
        kubeconfig.ifPresent(file -> args.addAll(List.of("--kubeconfig", file.toString())));
        return args;
    }

    /** An entry's own arguments, such as {@code -C} or those of a launcher, with another kubeconfig. */
    private List<String> withKubeconfig(JsonNode existing) {
        List<String> args = new ArrayList<>();
        existing.forEach(arg -> args.add(arg.textValue()));
        if (!existing.isArray() || args.contains(null) || !args.contains("mcp")) {
            throw new ConfigFiles.NotEditable(
                    "the args of the server \"holdpoint\" are not a list of strings with \"mcp\"");
        }
        List<String> own = args.subList(args.indexOf("mcp"), args.size());
        own.removeIf(arg -> arg.startsWith("--kubeconfig="));
        int old = own.indexOf("--kubeconfig");
        if (old >= 0) {
            own.subList(old, Math.min(old + 2, own.size())).clear();
        }
        own.addAll(
                old >= 0 ? old : own.size(),
                List.of("--kubeconfig", kubeconfig.orElseThrow().toString()));
        return args;
    }

    private String json(String text) {
        JsonConfig config = new JsonConfig(text);
        if (config.at(SERVER).isMissingNode()) {
            config.set(SERVER + "/command", command());
            config.set(SERVER + "/args", args());
        } else if (kubeconfig.isPresent()) {
            config.set(SERVER + "/args", withKubeconfig(config.at(SERVER + "/args")));
        }
        return config.text();
    }

    /** JSON's strings and arrays of strings are valid TOML. Codex hides unlisted variables from a server. */
    private String toml(String text) {
        Matcher table = TABLE.matcher(text);
        if (!table.find()) {
            if (OTHER_FORM.matcher(text).find()) {
                throw new ConfigFiles.NotEditable("the servers are not written as [mcp_servers.NAME] tables");
            }
            return (text.isBlank() ? "" : text.stripTrailing() + "\n\n") + "[mcp_servers.holdpoint]\ncommand = "
                    + JsonConfig.literal(command()) + "\nargs = " + JsonConfig.literal(args())
                    + "\nenv_vars = [\"KUBECONFIG\", \"JAVA_HOME\"]\n";
        }
        if (kubeconfig.isEmpty()) {
            return text;
        }
        Matcher line = ARGS.matcher(text).region(table.start(), table.end());
        if (!line.find()) {
            throw new ConfigFiles.NotEditable("[mcp_servers.holdpoint] does not have its args on one line");
        }
        String args = JsonConfig.literal(withKubeconfig(tomlArray(line.group(1))));
        return text.substring(0, line.start(1)) + args + text.substring(line.end(1));
    }

    private static JsonNode tomlArray(String text) {
        try {
            return new JsonConfig(text).at("");
        } catch (ConfigFiles.NotEditable e) {
            throw new ConfigFiles.NotEditable("the args of [mcp_servers.holdpoint] are not all in double quotes");
        }
    }
}
