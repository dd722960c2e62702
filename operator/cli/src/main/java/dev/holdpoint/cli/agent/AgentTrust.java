package dev.holdpoint.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.hook.CodingAgent;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.workstation.Login;
import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads whether the user has given an agent the trust without which it skips hooks. Holdpoint never grants that trust. */
record AgentTrust(ConfigFiles files, Login login) {
    /** Codex stores a hash of each hook that the user has reviewed, under the hook's file and position. */
    boolean codexTrusts(AgentFiles place, JsonConfig config, HookEntry entry) {
        Map<String, Object> hook = new TreeMap<>(Map.of("async", false, "timeout", HookEntries.TIMEOUT_SECONDS));
        config.at(entry.path()).forEachEntry(hook::put);
        String identity = JsonConfig.literal(new TreeMap<>(Map.of(
                "event_name",
                "pre_tool_use",
                "hooks",
                List.of(hook),
                "matcher",
                config.at(entry.group() + "/matcher").asText())));
        String hash = Sha256.of(identity.getBytes(StandardCharsets.UTF_8)).hex();
        String key = files.path(place.hooks()) + ":pre_tool_use" + entry.path().replaceAll("\\D+", ":");
        String settings = files.text(AgentFiles.ofUser(CodingAgent.CODEX, login).file("config.toml"));
        return Stream.of(settings.replace("\\\\", "\\").split("(?m)^\\s*\\[", -1))
                .anyMatch(table -> table.contains(key)
                        && table.contains(hash)
                        && !table.matches("(?sm).*^\\s*enabled *= *false.*"));
    }

    /** The rule with the longest path decides. */
    boolean geminiTrusts(Path project) {
        AgentFiles user = AgentFiles.ofUser(CodingAgent.GEMINI, login);
        if (login.variable("GEMINI_CLI_TRUST_WORKSPACE").equals(Optional.of("true"))
                || !files.json(user.hooks()).at("/security/folderTrust/enabled").asBoolean(true)) {
            return true;
        }
        return files.json(user.file("trustedFolders.json"))
                .at("")
                .propertyStream()
                .filter(rule -> covers(rule, project))
                .max(Comparator.comparingInt(rule -> rule.getKey().length()))
                .filter(rule -> rule.getValue().asText().startsWith("TRUST_"))
                .isPresent();
    }

    private static boolean covers(Map.Entry<String, JsonNode> rule, Path project) {
        return LocalPaths.parse(rule.getKey())
                .map(folder -> rule.getValue().asText().equals("TRUST_PARENT") ? folder.getParent() : folder)
                .filter(project::startsWith)
                .isPresent();
    }
}
