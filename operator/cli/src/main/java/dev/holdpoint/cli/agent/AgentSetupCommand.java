package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.hook.CodingAgent;
import dev.holdpoint.cli.host.Programs;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code agent setup}: configures the coding agents that work in a repository. */
@Command(
        name = "setup",
        mixinStandardHelpOptions = true,
        description = {
            "Adds Holdpoint to the settings of a repository's coding agents, and a section to AGENTS.md."
                    + " Keeps everything else in those files.",
            "Exit 0; 2 when a file cannot be edited."
        })
final class AgentSetupCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", arity = "0..1", description = "the project (default: this Git repository's root)")
    private Path folder;

    @Option(
            names = "--for",
            split = ",",
            paramLabel = "AGENT",
            description = "claude, codex, cursor or gemini (default: those with files in the project)")
    private List<CodingAgent> named = new ArrayList<>();

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = "the agent's own kubeconfig, for the MCP server")
    private Path kubeconfig;

    @Option(names = "--command", paramLabel = "PATH", description = "this program, if it is not on the agent's PATH")
    private Path command;

    @Option(names = "--dry-run", description = "list the files that would change, and write nothing")
    private boolean dryRun;

    private final Programs programs = Programs.ofProcess();

    @Override
    public Integer call() {
        return UserError.reported(spec, () -> {
            ConfigFiles files = new ConfigFiles(project());
            List<CodingAgent> agents = named.isEmpty() ? detected(files) : named;
            String program = program();
            McpEntries server = new McpEntries(program, kubeconfig(), programs.windows());
            for (CodingAgent agent : agents) {
                HookEntries.addTo(files, agent, program);
                server.addTo(files, agent);
            }
            AgentInstructions.addTo(files, agents);
            write(files, agents);
            return Exit.DONE;
        });
    }

    private void write(ConfigFiles files, List<CodingAgent> agents) {
        PrintWriter out = spec.commandLine().getOut();
        for (String name : files.changed().keySet()) {
            String verb = files.exists(name) ? "update" : "create";
            if (!dryRun) {
                files.write(name);
            }
            out.println((dryRun ? "would " + verb : verb + "d") + " " + name);
        }
        if (files.changed().isEmpty()) {
            out.println("Already set up; nothing changed.");
        } else if (!dryRun) {
            out.println("Restart the agent, and accept the project's new settings when it asks.");
            if (agents.contains(CodingAgent.CODEX)) {
                out.println("Codex skips a new hook until you trust it: type /hooks there.");
            }
            if (programs.windows()) {
                out.println("A new MCP entry starts Holdpoint through `cmd /c`, which works only on Windows.");
            }
            if (kubeconfig == null) {
                out.println("The agent needs a credential of its own: see `holdpoint agent kubeconfig --help`.");
            }
        }
        out.flush();
    }

    private Path project() {
        if (folder != null) {
            if (!Files.isDirectory(folder)) {
                throw new UserError(Exit.BAD_INPUT, folder + " is not a folder; name the root of your repository");
            }
            return folder;
        }
        return Stream.iterate(Path.of("").toAbsolutePath(), at -> at != null, Path::getParent)
                .filter(at -> Files.exists(at.resolve(".git")))
                .findFirst()
                .orElseThrow(
                        () -> new UserError(Exit.BAD_INPUT, "this is not a Git repository; name the project's folder"));
    }

    private static List<CodingAgent> detected(ConfigFiles files) {
        List<CodingAgent> found = Stream.of(CodingAgent.values())
                .filter(agent -> files.exists("." + agent)
                        || files.exists(agent.toString().toUpperCase(Locale.ROOT) + ".md"))
                .toList();
        if (found.isEmpty()) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "the project has no agent's files; name yours with --for claude,codex,cursor,gemini");
        }
        return found;
    }

    /** A hook whose program is missing blocks every command, so that is an error here. */
    private String program() {
        if (command != null) {
            if (!isProgram(command)) {
                throw new UserError(Exit.BAD_INPUT, "--command: " + command + " is not an executable file");
            }
            return command.toAbsolutePath().normalize().toString();
        }
        if (programs.find("holdpoint").isEmpty()) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "`holdpoint` is not on the PATH, so the hook would block every command; link it into a folder of"
                            + " the PATH, or give its location with --command");
        }
        return "holdpoint";
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    private Optional<Path> kubeconfig() {
        if (kubeconfig != null && !Files.isRegularFile(kubeconfig)) {
            throw new UserError(
                    Exit.BAD_INPUT, "there is no file " + kubeconfig + "; `holdpoint agent kubeconfig` writes one");
        }
        return Optional.ofNullable(kubeconfig).map(file -> file.toAbsolutePath().normalize());
    }
}
