package dev.holdpoint.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Edits {@code [mcp_servers.holdpoint]} in Codex's settings, and keeps all other text. JSON's strings and lists are valid TOML. */
final class CodexServerTable {
    private static final String HEADER = "[mcp_servers.holdpoint]";
    private static final Pattern TABLE =
            Pattern.compile("(?m)^[ \\t]*\\[ *mcp_servers *\\. *[\"']?holdpoint[\"']? *].*(?:\\n(?![ \\t]*\\[).*)*+");
    private static final Pattern OTHER_FORM = Pattern.compile(
            "(?m)^[ \\t]*(?:[\"']?mcp_servers[\"']? *=|(?:mcp_servers\\.)?[\"']?holdpoint[\"']? *[.=]|\\[.*[\"']mcp_servers)");

    private String text;

    CodexServerTable(String text) {
        boolean present = TABLE.matcher(text).find();
        if (!present && OTHER_FORM.matcher(text).find()) {
            throw new ConfigFiles.NotEditable("the servers are not written as [mcp_servers.NAME] tables");
        }
        this.text = present ? text : (text.isBlank() ? "" : text.stripTrailing() + "\n\n") + HEADER + "\n";
    }

    String text() {
        return text;
    }

    /** A missing node if the key is absent, and a null node if its value is not JSON on one line. */
    JsonNode get(String key) {
        try {
            return line(key).map(line -> new JsonConfig(line.group(1)).at("")).orElse(MissingNode.getInstance());
        } catch (ConfigFiles.NotEditable e) {
            return NullNode.getInstance();
        }
    }

    void set(String key, Object value) {
        if (get(key).isNull()) {
            throw new ConfigFiles.NotEditable(key + " of " + HEADER + " is not on one line, with double quotes");
        }
        String literal = JsonConfig.literal(value);
        int end = table().start() + table().group().stripTrailing().length();
        text = line(key)
                .map(line -> text.substring(0, line.start(1)) + literal + text.substring(line.end(1)))
                .orElse(text.substring(0, end) + "\n" + key + " = " + literal + text.substring(end));
    }

    private MatchResult table() {
        return TABLE.matcher(text).results().findFirst().orElseThrow();
    }

    private Optional<MatchResult> line(String key) {
        Matcher line = Pattern.compile("(?m)^[ \\t]*[\"']?" + key + "[\"']?[ \\t]*=[ \\t]*(.*?)(?:[ \\t]+#.*)?$")
                .matcher(text)
                .region(table().start(), table().end());
        return line.find() ? Optional.of(line.toMatchResult()) : Optional.empty();
    }
}
