package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.AgentCredential;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.DoctorReport;
import dev.holdpoint.cli.hook.CodingAgent;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.cli.workstation.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agent setup}: configures the coding agents that work in a repository. */
@Command(
        name = "setup",
        description = {
            "Adds Holdpoint to the settings of a repository's coding agents, and a section to AGENTS.md."
                    + " Keeps everything else in those files, and says when an agent would still run without the hook.",
            "Exit 0; 2 when a file cannot be edited."
        })
final class AgentSetupCommand extends CliCommand {
    @Parameters(paramLabel = "DIR", arity = "0..1", description = "the project (default: this Git repository's root)")
    private Path folder;

    @Option(
            names = "--for",
            split = ",",
            paramLabel = "AGENT",
            description =
                    "claude, codex, copilot, cursor or gemini (default: those with files in the project; with --user, those installed)")
    private List<CodingAgent> named = new ArrayList<>();

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description =
                    "the agent's own kubeconfig, for its commands and the MCP server; the path is recorded in your home folder")
    private Path kubeconfig;

    @Option(names = "--command", paramLabel = "PATH", description = "this program, if it is not on the agent's PATH")
    private Path command;

    @Option(names = "--dry-run", description = "list the files that would change, and write nothing")
    private boolean dryRun;

    @Option(
            names = "--user",
            description = "write your own settings instead, so that the hook also runs in subfolders and new checkouts;"
                    + " it acts only in repositories that are set up")
    private boolean forUser;

    @Option(
            names = "--allow-tools",
            description = "let Claude Code, Codex and Gemini CLI call the MCP tools without asking, as they must in CI")
    private boolean allowTools;

    private final Login login;

    AgentSetupCommand() {
        this(Login.current());
    }

    AgentSetupCommand(Login login) {
        this.login = login;
    }

    @Override
    protected int run() {
        Optional<Path> project = project();
        Path root = project.orElse(login.home());
        ConfigFiles files = new ConfigFiles(root);
        List<CodingAgent> agents = named.isEmpty() ? detected(files) : named;
        HoldpointProgram program = HoldpointProgram.of(Optional.ofNullable(command), Programs.of(login.environment()));
        McpEntries server = new McpEntries(program, kubeconfig != null, allowTools);
        for (CodingAgent agent : agents) {
            AgentFiles place = forUser ? AgentFiles.ofUser(agent, login) : AgentFiles.ofProject(agent);
            HookEntries.addTo(files, place, program);
            server.addTo(files, place);
        }
        if (!forUser) {
            AgentInstructions.addTo(files, agents);
        }
        if (kubeconfig != null) {
            recordKubeconfig(files, root);
        }
        write(files, program.programs().windows());
        if (!dryRun) {
            terminal.print(new DoctorReport(new AgentFindings(login, project).of(agents), true)
                    .lines(finding -> finding.remedy().isPresent()));
        }
        return Exit.DONE;
    }

    private void write(ConfigFiles files, boolean windows) {
        for (String name : files.changed().keySet()) {
            String verb = files.exists(name) ? "update" : "create";
            if (!dryRun) {
                files.write(name);
            }
            terminal.say((dryRun ? "would " + verb : verb + "d") + " " + name);
        }
        if (files.changed().isEmpty()) {
            terminal.say("Already set up; nothing changed.");
        } else if (!dryRun) {
            terminal.say("Restart the agent, and accept the new settings when it asks.");
            if (windows) {
                terminal.say("A new MCP entry starts Holdpoint through `cmd /c`, which works only on Windows.");
            }
        }
    }

    /** Empty only with {@code --user}, outside a repository. */
    private Optional<Path> project() {
        if (folder == null) {
            Optional<Path> checkout = AgentFiles.checkout();
            if (checkout.isEmpty() && !forUser) {
                throw UserError.badInput("this is not a Git repository; name the project's folder");
            }
            return checkout;
        }
        if (!Files.isDirectory(folder)) {
            throw UserError.badInput(folder + " is not a folder; name the root of your repository");
        }
        try {
            return Optional.of(folder.toRealPath());
        } catch (IOException e) {
            throw UserError.badInput("cannot read " + folder + "; check its permissions");
        }
    }

    private List<CodingAgent> detected(ConfigFiles files) {
        List<CodingAgent> found = forUser ? AgentFiles.installed(login) : AgentFiles.usedIn(files);
        if (found.isEmpty()) {
            throw UserError.badInput((forUser ? "no installed agent was found" : "the project has no agent's files")
                    + "; name yours with --for claude,codex,copilot,cursor,gemini");
        }
        return found;
    }

    private void recordKubeconfig(ConfigFiles files, Path root) {
        if (!Files.isRegularFile(kubeconfig)) {
            throw UserError.badInput("there is no file " + kubeconfig + "; `holdpoint agent kubeconfig` writes one");
        }
        AgentCredential credential = new AgentCredential(login.environment());
        files.edit(
                credential.file().toAbsolutePath().toString(),
                text -> credential.recording(root, kubeconfig.toAbsolutePath().normalize()));
    }
}
