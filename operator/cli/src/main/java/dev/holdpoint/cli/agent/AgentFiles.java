package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.hook.CodingAgent;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.cli.workstation.Login;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Where an agent keeps its settings: in a project, by relative names, or for a user, by absolute ones. */
record AgentFiles(CodingAgent agent, String folder, boolean user) {
    static AgentFiles ofProject(CodingAgent agent) {
        return new AgentFiles(agent, agent == CodingAgent.COPILOT ? ".github" : "." + agent, false);
    }

    static AgentFiles ofUser(CodingAgent agent, Login login) {
        Optional<String> moved = switch (agent) {
            case CLAUDE -> login.variable("CLAUDE_CONFIG_DIR");
            case CODEX -> login.variable("CODEX_HOME");
            case COPILOT -> login.variable("COPILOT_HOME");
            case CURSOR -> Optional.empty();
            case GEMINI -> login.variable("GEMINI_CLI_HOME").map(home -> home + "/.gemini");
        };
        return new AgentFiles(
                agent,
                moved.map(Path::of)
                        .orElse(login.home().resolve("." + agent))
                        .toAbsolutePath()
                        .toString(),
                true);
    }

    /** The agents that have settings of this user, or are on the PATH. */
    static List<CodingAgent> installed(Login login) {
        return Stream.of(CodingAgent.values())
                .filter(agent -> Files.isDirectory(Path.of(ofUser(agent, login).folder()))
                        || Programs.of(login.environment())
                                .find(agent.toString())
                                .isPresent())
                .toList();
    }

    /** The agents that have settings or instructions in a project. */
    static List<CodingAgent> usedIn(ConfigFiles project) {
        return Stream.of(CodingAgent.values())
                .filter(agent -> (agent == CodingAgent.COPILOT
                                ? Stream.of(
                                        ofProject(agent).hooks(), ".github/copilot", ".github/copilot-instructions.md")
                                : Stream.of("." + agent, agent.name() + ".md"))
                        .anyMatch(project::exists))
                .toList();
    }

    /** The root of the Git checkout around the current folder. */
    static Optional<Path> checkout() {
        return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(at -> Files.exists(at.resolve(".git")))
                .findFirst();
    }

    String file(String name) {
        return folder + "/" + name;
    }

    String hooks() {
        return file(
                switch (agent) {
                    case CLAUDE, GEMINI -> "settings.json";
                    case CODEX, CURSOR -> "hooks.json";
                    case COPILOT -> "hooks/holdpoint.json";
                });
    }

    /** The JSON pointer to the hooks that run before a command. */
    String event() {
        return "/hooks/"
                + switch (agent) {
                    case CLAUDE, CODEX -> "PreToolUse";
                    case COPILOT -> "preToolUse";
                    case CURSOR -> "beforeShellExecution";
                    case GEMINI -> "BeforeTool";
                };
    }
}
