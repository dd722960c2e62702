package dev.holdpoint.cli;

import com.fasterxml.jackson.core.type.TypeReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the kubeconfig of a user's coding agents. Its path is recorded in the home folder, so that no shared file names it.
 * {@code XDG_CONFIG_HOME} is ignored, because an agent may hide that variable from its MCP servers.
 */
public record AgentCredential(Map<String, String> environment) {
    /** Names the kubeconfig, and marks the process as an agent's. */
    public static final String VARIABLE = "HOLDPOINT_AGENT_KUBECONFIG";

    public static final String HOW_TO_RECORD =
            "run `holdpoint agent setup --kubeconfig ~/agent.kubeconfig`, with the file that `holdpoint agent kubeconfig` wrote";

    /** Coding agents set these variables for the commands that they start. */
    private static final List<String> MARKERS =
            List.of(VARIABLE, "CLAUDECODE", "CODEX_THREAD_ID", "COPILOT_CLI", "CURSOR_AGENT", "GEMINI_CLI");

    public static AgentCredential ofProcess() {
        return new AgentCredential(System.getenv());
    }

    public boolean insideAgent() {
        return MARKERS.stream().anyMatch(this::isSet);
    }

    /** The kubeconfig of the project around a folder. Elsewhere, as in a new worktree, it is the one that was recorded last. */
    public Optional<Path> find(Path folder) {
        if (isSet(VARIABLE)) {
            return Optional.of(Path.of(environment.get(VARIABLE)));
        }
        Map<String, String> recorded = read();
        return Stream.of(folder.toAbsolutePath().normalize(), withoutLinks(folder))
                .flatMap(start -> Stream.iterate(start, Objects::nonNull, Path::getParent))
                // A set-up outside any project is recorded under the home folder.
                .filter(at -> !at.equals(home()))
                .map(at -> recorded.get(at.toString()))
                .filter(Objects::nonNull)
                .findFirst()
                .or(() -> recorded.values().stream().reduce((earlier, later) -> later))
                .map(Path::of);
    }

    /** The text of {@link #file} with this kubeconfig for a project. */
    public String recording(Path project, Path kubeconfig) {
        Map<String, String> recorded = read();
        recorded.remove(project.toString());
        recorded.put(project.toString(), kubeconfig.toString());
        return Mappers.JSON.valueToTree(recorded).toPrettyString().replace("\r", "") + "\n";
    }

    public Path file() {
        return home().resolve(".config/holdpoint/agents.json");
    }

    private Path home() {
        return Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
    }

    private static Path withoutLinks(Path folder) {
        try {
            return folder.toFile().getCanonicalFile().toPath();
        } catch (IOException e) {
            throw UserError.badInput("cannot resolve " + folder + " (" + e.getMessage() + "); check the path");
        }
    }

    private boolean isSet(String variable) {
        return !environment.getOrDefault(variable, "").isBlank();
    }

    private Map<String, String> read() {
        if (!Files.exists(file())) {
            return new LinkedHashMap<>();
        }
        try {
            Map<String, String> recorded = Mappers.JSON.readValue(file().toFile(), new TypeReference<>() {});
            if (recorded == null || recorded.containsValue(null)) {
                throw unreadable();
            }
            return recorded;
        } catch (IOException e) {
            throw unreadable();
        }
    }

    private UserError unreadable() {
        return UserError.badInput(
                "cannot read " + file() + " as a JSON object of paths; the user must delete it, and " + HOW_TO_RECORD);
    }
}
