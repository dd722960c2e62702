package dev.holdpoint.app.main;

import dev.holdpoint.app.process.PodLayout;
import dev.holdpoint.app.roles.AttestorCommand;
import dev.holdpoint.app.roles.OperatorCommand;
import dev.holdpoint.app.runs.PodDependencies;
import dev.holdpoint.app.runs.RunCommand;
import dev.holdpoint.app.services.CanaryCommand;
import dev.holdpoint.app.services.ConsoleCommand;
import dev.holdpoint.app.services.ProviderCacheCommand;
import dev.holdpoint.app.services.RetentionCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.admin.RosterCommand;
import dev.holdpoint.cli.admin.SettingsCommand;
import dev.holdpoint.cli.admin.StackCommand;
import dev.holdpoint.cli.agent.AgentCommand;
import dev.holdpoint.cli.approval.AllowCommand;
import dev.holdpoint.cli.approval.PauseCommand;
import dev.holdpoint.cli.approval.SkipStagingCommand;
import dev.holdpoint.cli.approval.StopCommand;
import dev.holdpoint.cli.approval.VoteCommand;
import dev.holdpoint.cli.cdk.CdkCommand;
import dev.holdpoint.cli.check.CheckCommand;
import dev.holdpoint.cli.check.ReviewCommand;
import dev.holdpoint.cli.check.ScanCommand;
import dev.holdpoint.cli.cutover.CutoverCommand;
import dev.holdpoint.cli.follow.CancelCommand;
import dev.holdpoint.cli.follow.ListCommand;
import dev.holdpoint.cli.follow.LogsCommand;
import dev.holdpoint.cli.follow.ReadyCommand;
import dev.holdpoint.cli.follow.ResourcesCommand;
import dev.holdpoint.cli.follow.StatusCommand;
import dev.holdpoint.cli.follow.WaitCommand;
import dev.holdpoint.cli.guard.GuardCommand;
import dev.holdpoint.cli.hook.HookCommand;
import dev.holdpoint.cli.init.AdoptCommand;
import dev.holdpoint.cli.init.InitCommand;
import dev.holdpoint.cli.install.InstallCommand;
import dev.holdpoint.cli.install.PoliciesCommand;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.cli.ledger.VoteToolsCommand;
import dev.holdpoint.cli.ledger.WhyCommand;
import dev.holdpoint.cli.notifications.NotificationsCommand;
import dev.holdpoint.cli.propose.ProposeCommand;
import dev.holdpoint.cli.recover.RecoverCommand;
import dev.holdpoint.cli.report.ReportCommand;
import dev.holdpoint.cli.show.ShowCommand;
import dev.holdpoint.cli.state.OutputCommand;
import dev.holdpoint.cli.state.StateCommand;
import dev.holdpoint.mcp.McpCommand;
import java.io.PrintWriter;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The list of commands. A command's class is loaded only when it is invoked by name. Help needs only the descriptions,
 * and run pods start in a fraction of a second because they never load the Kubernetes client.
 */
final class Commands {
    /** The sections of the help. */
    private enum Group {
        SET_UP("Set up"),
        PROPOSE("Propose changes"),
        APPROVE("Review and approve"),
        ADMINISTER("Administer"),
        CHECK("Check and audit, without a cluster"),
        TOOLS("For agents and shells"),
        DEVELOP("In a clone of Holdpoint's source"),
        /** Entry points of Holdpoint's own pods, which the help leaves out. */
        PODS("");

        private final String heading;

        Group(String heading) {
            this.heading = heading;
        }
    }

    /** @param sentence what the list says about it */
    private record Listed(Group group, String sentence, Supplier<Object> command) {}

    private static final Map<String, Listed> ALL = new LinkedHashMap<>();

    private static final Map<String, List<String>> IN_CLONE = Map.of(
            "demo",
            List.of("--containers", "--estate", "--fast", "--name", "--record", "--verbose"),
            "test",
            List.of("--fast", "--full", "--integration", "--list-suites", "--only", "--suite"),
            "lint",
            List.of(),
            "docs",
            List.of("--serve"),
            "dev",
            List.of("up", "down", "status", "image"),
            "dist",
            List.of("--out", "--to", "--base", "--image", "--portable"));

    static {
        list(
                Group.SET_UP,
                "init",
                "Writes the chart values and signed settings for a repository.",
                () -> new InitCommand());
        list(
                Group.SET_UP,
                "install",
                "Installs or updates Holdpoint from the folder that init wrote.",
                () -> new InstallCommand());
        list(Group.SET_UP, "cutover", "Leads stacks from observing to enforcing.", () -> new CutoverCommand());
        list(
                Group.SET_UP,
                "adopt",
                "Writes stacks for the root modules of an existing repository.",
                () -> new AdoptCommand());
        list(Group.SET_UP, "agent", "Sets up a coding agent, and issues its kubeconfig.", () -> new AgentCommand());
        list(
                Group.SET_UP,
                "notifications",
                "Sets up and tests notifications by Slack or webhook.",
                () -> new NotificationsCommand());
        list(Group.SET_UP, "doctor", "Checks an installation.", () -> new DoctorCommand());

        list(Group.PROPOSE, "propose", "Opens a change with the edits of a checkout.", () -> new ProposeCommand());
        list(Group.PROPOSE, "cdk", "Exports an AWS CDK app as a root module.", () -> new CdkCommand());
        list(Group.PROPOSE, "ready", "Hands a draft to reviewers.", () -> new ReadyCommand());
        list(Group.PROPOSE, "status", "Shows a change's phase, plan and findings.", () -> new StatusCommand());
        list(Group.PROPOSE, "wait", "Waits until a change is applied or cannot go on.", () -> new WaitCommand());
        list(
                Group.PROPOSE,
                "logs",
                "Prints the engine's output of a change's plan and apply.",
                () -> new LogsCommand());
        list(Group.PROPOSE, "list", "Lists the open changes.", () -> new ListCommand());
        list(Group.PROPOSE, "cancel", "Withdraws a change that you proposed.", () -> new CancelCommand());
        list(Group.PROPOSE, "resources", "Lists the resources of a stack.", () -> new ResourcesCommand());
        list(Group.PROPOSE, "output", "Prints the outputs of a stack.", () -> new OutputCommand());

        list(
                Group.APPROVE,
                "approve",
                "Signs an approval of a change and pushes it.",
                () -> new VoteCommand("approve"));
        list(Group.APPROVE, "reject", "Signs a rejection of a change and pushes it.", () -> new VoteCommand("reject"));
        list(
                Group.APPROVE,
                "withdraw",
                "Signs the withdrawal of your vote and pushes it.",
                () -> new VoteCommand("withdraw"));
        list(
                Group.APPROVE,
                "allow",
                "Signs the permission to plan new capabilities.",
                () -> new AllowCommand(UserSession.ofProcess()));
        list(
                Group.APPROVE,
                "skip-staging",
                "Signs that a change need not wait for staging.",
                () -> new SkipStagingCommand());
        list(Group.APPROVE, "stop", "Interrupts a running apply.", () -> new StopCommand(UserSession.ofProcess()));
        list(
                Group.APPROVE,
                "pause",
                "Starts no further applies until resume.",
                () -> new PauseCommand(UserSession.ofProcess(), true));
        list(
                Group.APPROVE,
                "resume",
                "Lets paused applies start.",
                () -> new PauseCommand(UserSession.ofProcess(), false));
        list(Group.APPROVE, "show", "Prints the review of a change, or its plan as JSON.", () -> new ShowCommand());
        list(Group.APPROVE, "why", "Says what a change is waiting for.", () -> new WhyCommand());
        list(Group.APPROVE, "console", "Serves the read-only web console.", () -> new ConsoleCommand());

        list(
                Group.ADMINISTER,
                "settings",
                "Signs settings, and verifies their signatures.",
                () -> new SettingsCommand());
        list(Group.ADMINISTER, "stack", "Adds, moves and retires stacks by pull request.", () -> new StackCommand());
        list(
                Group.ADMINISTER,
                "roster",
                "Adds and removes people and keys by pull request.",
                () -> new RosterCommand());
        list(Group.ADMINISTER, "guard", "Lifts deletion guards for a change.", () -> new GuardCommand());
        list(Group.ADMINISTER, "state", "Imports and exports the state of a stack.", () -> new StateCommand());
        list(
                Group.ADMINISTER,
                "recover",
                "Rebuilds all stacks on a new cluster from state copies or backends.",
                () -> new RecoverCommand());
        list(Group.ADMINISTER, "policies", "Prints the admission policies as YAML.", () -> new PoliciesCommand());

        list(Group.CHECK, "check", "Checks a plan without a cluster.", () -> new CheckCommand());
        list(Group.CHECK, "review", "Prints the review of a plan as Markdown.", () -> new ReviewCommand());
        list(Group.CHECK, "scan", "Checks a configuration before it is planned.", () -> new ScanCommand());
        list(
                Group.CHECK,
                "verify",
                "Verifies the ledger in a clone and every decision in it.",
                () -> new VerifyCommand());
        list(Group.CHECK, "report", "Sums up the changes, refusals and waits of a period.", () -> new ReportCommand());
        list(Group.CHECK, "vote", "Verifies one signed vote.", () -> new VoteToolsCommand());

        list(Group.TOOLS, "mcp", "Serves an agent's tools over MCP.", () -> new McpCommand(System.in, System.out));
        list(Group.TOOLS, "hook", "Denies an agent's commands that bypass the review.", () -> new HookCommand());
        list(
                Group.TOOLS,
                "completion",
                "Prints what a shell needs to complete commands.",
                () -> new CompletionCommand());
        list(Group.TOOLS, "version", "Prints the version.", () -> new VersionCommand());

        list(Group.DEVELOP, "demo", "Runs the demo on a local cluster.", () -> new CloneOnly());
        list(Group.DEVELOP, "test", "Runs the tests; --fast needs no cluster.", () -> new CloneOnly());
        list(Group.DEVELOP, "lint", "Checks the format, and runs Error Prone.", () -> new CloneOnly());
        list(Group.DEVELOP, "docs", "Builds the manual as a searchable site.", () -> new CloneOnly());
        list(Group.DEVELOP, "dev", "The local cluster: up, down, status.", () -> new CloneOnly());
        list(Group.DEVELOP, "dist", "Builds a release: CLI archive, image, chart, SBOM.", () -> new CloneOnly());

        list(Group.PODS, "operator", "The controller; runs in the cluster.", () -> new OperatorCommand(PodLayout.POD));
        list(Group.PODS, "attestor", "The attestor; runs in the cluster.", () -> new AttestorCommand(PodLayout.POD));
        list(
                Group.PODS,
                "canary",
                "Tries what the API server must deny; runs in the cluster.",
                () -> new CanaryCommand(PodLayout.POD));
        list(
                Group.PODS,
                "retention",
                "Deletes plans that nobody needs; runs in the cluster.",
                () -> new RetentionCommand(PodLayout.POD));
        list(
                Group.PODS,
                "run",
                "Works inside a run pod.",
                () -> new RunCommand(() -> new PodDependencies(System.getenv())));
        String providers = "Downloads and verifies providers; runs in the cluster.";
        list(Group.PODS, "provider-cache", providers, () -> {
            CommandSpec spec = CommandSpec.wrapWithoutInspection(new ProviderCacheCommand(PodLayout.POD));
            spec.usageMessage().description(providers);
            return spec;
        });
    }

    private Commands() {}

    private static void list(Group group, String name, String sentence, Supplier<Object> command) {
        ALL.put(name, new Listed(group, sentence, command));
    }

    static Set<String> names() {
        return Collections.unmodifiableSet(ALL.keySet());
    }

    static CommandLine lineFor(String... args) {
        CommandLine line = new CommandLine(root());
        if (args.length > 0 && ALL.containsKey(args[0])) {
            line.addSubcommand(args[0], ALL.get(args[0]).command().get());
            addHelp(line);
        } else {
            ALL.forEach((name, listed) -> line.addSubcommand(name, onlyListed(listed.sentence())));
        }
        // Which command is meant is read from the first argument as it stands.
        line.setExpandAtFiles(false);
        line.setParameterExceptionHandler((error, given) -> usageError(error));
        return line;
    }

    /** Gives {@code -h} and {@code --help} to each command of this tree that does not declare them. */
    private static void addHelp(CommandLine command) {
        if (command.getCommandSpec().findOption("--help") == null) {
            command.getCommandSpec().addOption(helpOption());
        }
        command.getSubcommands().values().forEach(Commands::addHelp);
    }

    private static OptionSpec helpOption() {
        return flag("-h", "--help", "Show this help message and exit.")
                .usageHelp(true)
                .build();
    }

    private static int usageError(CommandLine.ParameterException error) {
        CommandLine command = error.getCommandLine();
        PrintWriter err = command.getErr();
        err.println(error.getMessage());
        CommandLine.UnmatchedArgumentException.printSuggestions(error, err);
        if (command.getParent() != null && !command.getSubcommands().isEmpty()) {
            err.println(
                    "Commands: " + String.join(", ", command.getSubcommands().keySet()));
        }
        err.println("For usage, run: " + command.getCommandSpec().qualifiedName() + " --help");
        err.flush();
        return Exit.BAD_INPUT;
    }

    private static String groupedList() {
        StringBuilder text = new StringBuilder();
        for (Group group : EnumSet.complementOf(EnumSet.of(Group.PODS))) {
            text.append('\n').append(group.heading).append(":\n");
            ALL.forEach((name, listed) -> {
                if (listed.group() == group) {
                    text.append("  %-14s %s\n".formatted(name, listed.sentence()));
                }
            });
        }
        return text.toString();
    }

    /** With every class of every command, which only the completion of a shell needs. */
    static CommandLine whole() {
        CommandLine line = new CommandLine(root());
        ALL.forEach((name, listed) -> {
            Object command = listed.command().get();
            line.addSubcommand(name, command instanceof CloneOnly ? inClone(name, listed.sentence()) : command);
            line.getSubcommands().get(name).getCommandSpec().usageMessage().hidden(listed.group() == Group.PODS);
        });
        return line;
    }

    /** The launcher runs these in a clone; {@code CompletionTest} compares the words with what they take there. */
    private static CommandSpec inClone(String name, String sentence) {
        CommandSpec spec = onlyListed(sentence);
        for (String word : IN_CLONE.get(name)) {
            if (word.startsWith("--")) {
                spec.addOption(
                        OptionSpec.builder(word).arity("0").type(boolean.class).build());
            } else {
                spec.addSubcommand(word, CommandSpec.create());
            }
        }
        return spec;
    }

    /** Put together by hand: reading one annotation costs a person who asks for help some 30 ms, for a proxy class. */
    private static CommandSpec root() {
        Root nothing = new Root();
        CommandSpec spec = CommandSpec.wrapWithoutInspection(nothing);
        nothing.spec = spec;
        spec.name("holdpoint")
                .addOption(helpOption())
                .addOption(flag("-V", "--version", "Print version information and exit.")
                        .versionHelp(true)
                        .build())
                .versionProvider(new VersionCommand());
        spec.usageMessage()
                .description("The hold point between an AI agent and production infrastructure.")
                .footer(
                        "",
                        "Exit codes: 0 done, or no approval needed; 1 a bug; 2 bad input;",
                        "3 approval required; 4 refused; 5 unavailable, try again;",
                        "6 an administrator must act.")
                .commandListHeading("");
        spec.usageMessage()
                .sectionMap()
                .put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> groupedList());
        return spec;
    }

    private static OptionSpec.Builder flag(String letter, String name, String sentence) {
        return OptionSpec.builder(letter, name).arity("0").type(boolean.class).description(sentence);
    }

    private static CommandSpec onlyListed(String sentence) {
        CommandSpec spec = CommandSpec.create();
        spec.usageMessage().description(sentence);
        return spec;
    }

    /**
     * A command that needs the repository around it. The launcher in a clone runs it and never comes here; what comes here
     * is the command in the image.
     */
    @Command(
            mixinStandardHelpOptions = true,
            description = "Runs from a clone of the repository only, as ./holdpoint COMMAND.")
    static final class CloneOnly implements Callable<Integer> {
        @CommandLine.Spec
        private CommandSpec spec;

        @Override
        public Integer call() {
            throw new CommandLine.ParameterException(
                    spec.commandLine(),
                    "this needs the repository around it; in a clone type ./holdpoint " + spec.name());
        }
    }

    private static final class Root implements Callable<Integer> {
        private CommandSpec spec;

        @Override
        public Integer call() {
            spec.commandLine().usage(spec.commandLine().getErr());
            return Exit.BAD_INPUT;
        }
    }
}
