package dev.holdpoint.cli.hook;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.Locale;

/** A coding agent, and the answers that it expects from a hook. */
public enum CodingAgent {
    CLAUDE,
    CODEX,
    COPILOT,
    CURSOR,
    GEMINI;

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * An explicit "allow" would skip Claude Code's own permission prompt, so the hook is silent. Cursor needs an answer:
     * with {@code failClosed} it takes silence for a failure.
     */
    String pass() {
        return this == CURSOR ? "{\"permission\":\"allow\"}\n" : "";
    }

    /** Like {@link #pass}, with a line for the user. */
    String passWithNotice(String notice) {
        return switch (this) {
            case CURSOR -> "{\"permission\":\"allow\",\"user_message\":" + quoted(notice) + "}\n";
            case COPILOT -> "{\"type\":\"progress\",\"message\":" + quoted(notice) + "}\n";
            case CLAUDE, CODEX, GEMINI -> "{\"systemMessage\":" + quoted(notice) + "}\n";
        };
    }

    private static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    /** Codex ignores an answer that has an unknown field, so these have none to spare. */
    public String deny(String reason) {
        String text = quoted(reason);
        return switch (this) {
            case CLAUDE, CODEX ->
                "{\"hookSpecificOutput\":{\"hookEventName\":\"PreToolUse\",\"permissionDecision\":\"deny\","
                        + "\"permissionDecisionReason\":" + text + "}}\n";
            case CURSOR -> "{\"permission\":\"deny\",\"user_message\":" + text + ",\"agent_message\":" + text + "}\n";
            case COPILOT -> "{\"permissionDecision\":\"deny\",\"permissionDecisionReason\":" + text + "}\n";
            case GEMINI -> "{\"decision\":\"deny\",\"reason\":" + text + "}\n";
        };
    }
}
