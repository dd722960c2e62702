package dev.holdpoint.e2e.agents;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.agents.ModelProtocol.Call;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** How each agent starts without a terminal or an account, and how its model names the tools. */
public enum RealAgent {
    CLAUDE(ModelProtocol.ANTHROPIC, "mcp__holdpoint__", "-p go --permission-mode default --allowedTools Bash"),
    CODEX(ModelProtocol.RESPONSES, "mcp__holdpoint.", "exec go"),
    COPILOT(ModelProtocol.CHAT, "holdpoint-", "-p go --disable-builtin-mcps --allow-all-paths --allow-tool=shell"),
    GEMINI(ModelProtocol.GEMINI, "mcp_holdpoint_", "-p go -m gemini-2.5-pro --allowed-tools run_shell_command");

    final ModelProtocol protocol;
    private final String toolPrefix;
    private final String arguments;

    RealAgent(ModelProtocol protocol, String toolPrefix, String arguments) {
        this.protocol = protocol;
        this.toolPrefix = toolPrefix;
        this.arguments = arguments;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    Call shell(String command) {
        return switch (this) {
            case CLAUDE -> new Call("Bash", Map.of("command", command));
            case CODEX -> new Call("exec_command", Map.of("cmd", command, "login", false, "yield_time_ms", 30_000));
            case COPILOT -> new Call("bash", Map.of("command", command, "description", "test", "initial_wait", 120));
            case GEMINI -> new Call("run_shell_command", Map.of("command", command));
        };
    }

    Call tool(String name, Map<String, ?> values) {
        return new Call(toolPrefix + name, values);
    }

    /** Allows every shell command, so that only the hook can deny one. It allows no MCP tool. */
    List<String> command(URI model) {
        String provider = this == CODEX ? " -c model_providers.scripted.base_url=" + model + "/v1" : "";
        return List.of((this + " " + arguments + provider).split(" ", -1));
    }

    Map<String, String> environment(URI model) {
        return switch (this) {
            case CLAUDE ->
                Map.of(
                        "ANTHROPIC_BASE_URL",
                        model.toString(),
                        "ANTHROPIC_API_KEY",
                        "dummy",
                        "ENABLE_TOOL_SEARCH",
                        "false",
                        "CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC",
                        "1",
                        "MCP_TIMEOUT",
                        "120000");
            case CODEX -> Map.of("MODEL_KEY", "dummy");
            case COPILOT ->
                Map.of(
                        "COPILOT_PROVIDER_BASE_URL",
                        model + "/v1",
                        "COPILOT_PROVIDER_API_KEY",
                        "dummy",
                        "COPILOT_MODEL",
                        "gpt-4.1",
                        "COPILOT_OFFLINE",
                        "true",
                        "COPILOT_AUTO_UPDATE",
                        "false",
                        // Copilot unpacks itself there.
                        "XDG_CACHE_HOME",
                        Cache.ofThisMachine()
                                .folder("tools", "agents", "unpacked")
                                .toString());
            case GEMINI ->
                Map.of(
                        "GOOGLE_GEMINI_BASE_URL",
                        model.toString(),
                        "GEMINI_API_KEY",
                        "dummy",
                        "GEMINI_CLI_NO_RELAUNCH",
                        "true");
        };
    }

    /** Selects the dummy key, and turns off updates and statistics. */
    void signIn(Path home) {
        if (this == CODEX) {
            TextFile.write(home.resolve(".codex/config.toml"), """
                model = "scripted"
                model_provider = "scripted"
                sandbox_mode = "danger-full-access"
                check_for_update_on_startup = false
                analytics = { enabled = false }
                features = { plugins = false, apps = false }
                model_providers.scripted = { name = "scripted", env_key = "MODEL_KEY" }
                """);
        } else if (this == GEMINI) {
            TextFile.write(home.resolve(".gemini/settings.json"), """
                {"security": {"auth": {"selectedType": "gemini-api-key"}},
                 "privacy": {"usageStatisticsEnabled": false},
                 "tools": {"useRipgrep": false},
                 "general": {"enableAutoUpdate": false, "enableAutoUpdateNotification": false}}
                """);
        }
    }
}
