package dev.holdpoint.cli.init;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.folder.Home;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.settings.MissingSignatures;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.cli.settings.SettingsSigner;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.ports.Stalled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code init DIR}: writes the folder that {@code install} reads, or adds new stacks to it. */
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Writes one folder with the chart values and signed settings for a repository: roster, policies, a stack for each root module, and guards for its data. Changes nothing in the cluster or on the forge.",
            "Asks for whatever the flags leave open. Run it again to add the stacks of new root modules, or authors and bots. Of the existing files, it edits only the roster and the generated lists of states."
        })
public final class InitCommand extends CliCommand {
    /** The flags that only a first run uses. */
    private static final Set<String> FIRST_ONLY = Set.of(
            "--branch",
            "--forge",
            "--requires",
            "--ca-file",
            "--copies",
            "--copies-region",
            "--copies-endpoint",
            "--copies-ca-file",
            "--operator-token-file",
            "--attestor-token-file",
            "--operator-app",
            "--attestor-app",
            "--approver",
            "--spare-key",
            "--agent",
            "--image",
            "--installer",
            "--values",
            "--set");

    @Parameters(paramLabel = "DIR", description = "the folder to write, which belongs in Git")
    private Path root;

    @Mixin
    private InitOptions options;

    public InitCommand() {}

    public InitCommand(UserSession user) {
        super(user);
    }

    @Override
    protected int run() {
        InitContext context = InitContext.of(options, terminal);
        try {
            options.cloud.check();
            InstallFolder folder = new InstallFolder(root);
            ProposedCommit.check(options, folder, isWritten(folder));
            if (isWritten(folder)) {
                addStacks(context, folder);
            } else {
                create(context, folder);
            }
            return Exit.DONE;
        } catch (Stalled e) {
            // The person at this command can correct this, so no administrator is needed.
            throw UserError.badInputLine(e.getMessage());
        }
    }

    private static boolean isWritten(InstallFolder folder) {
        if (Files.exists(folder.root()) && !Files.isDirectory(folder.root())) {
            throw UserError.badInputLine(folder.root() + " is a file; name a folder");
        }
        if (Stream.of(folder.values(), folder.roster(), folder.repository()).allMatch(Files::exists)) {
            return true;
        }
        NewFiles.demandAbsent(
                List.of(folder.values(), folder.agents(), folder.roster(), folder.repository(), folder.policy()),
                "name a new folder. If init wrote this one, restore its values.yaml, roster and repository from Git");
        return false;
    }

    private void create(InitContext context, InstallFolder folder) {
        FirstRun run = new FirstRun(
                context,
                folder,
                Optional.ofNullable(System.getProperty("holdpoint.home")).map(any -> Home.ofLauncher()));
        NewFiles.demandAbsent(run.stacks().files(folder).keySet(), "name a new folder");
        run.summarize();
        context.confirm("\nWrite " + folder.root() + (run.key().isPresent() ? " and sign these settings?" : "?"));
        List<Path> written = run.write();
        run.key().ifPresent(key -> sign(context, folder, written, key));
        printSteps(context, folder, run.stacks(), List.of(), run.forgeSteps());
    }

    private void addStacks(InitContext context, InstallFolder folder) {
        context.say(folder.root() + " is set up already. Its keys and stacks stay as they are.");
        List<String> unused = parsed().matchedOptions().stream()
                .map(option -> option.longestName())
                .filter(FIRST_ONLY::contains)
                .distinct()
                .toList();
        if (!unused.isEmpty()) {
            context.say("Not used: " + String.join(", ", unused)
                    + ". Edit values.yaml, or use `holdpoint settings edit`."
                    + (unused.contains("--agent")
                            ? " To add an agent, run `holdpoint roster add` with its owner's login and --agent."
                            : ""));
        }
        LaterRun run = new LaterRun(context, folder, SettingsReader.read(folder.roster()));
        Optional<UserKey> key = run.key();
        NewFiles.demandAbsent(run.stacks().files(folder).keySet(), "rename or remove that file");
        run.summarize();
        boolean hasStacks = !run.stacks().stacks().isEmpty();
        if (!hasStacks) {
            context.say("");
            context.say("There is no new stack to add.");
        } else if (options.commit != null) {
            ProposedCommit.show(context, run.stacks());
        }
        if (hasStacks || run.addition().isPresent()) {
            context.confirm("\nAdd " + (key.isPresent() ? "and sign " : "") + "these "
                    + (run.addition().isEmpty() ? "stacks" : hasStacks ? "stacks and accounts" : "accounts") + "?");
        }
        List<String> forRoster = run.addition().map(RosterAddition::write).orElse(List.of());
        if (hasStacks) {
            List<Path> written = run.write();
            key.ifPresent(it -> sign(context, folder, written, it));
        } else {
            NewFiles roles = new NewFiles();
            roles.update(run.stacks().cloud().roles().files());
            roles.write();
        }
        printSteps(context, folder, run.stacks(), forRoster, List.of());
    }

    /** Signs only what this run wrote and showed. Other files may have been edited by anyone. */
    private void sign(InitContext context, InstallFolder folder, List<Path> written, UserKey key) {
        try {
            int count = new SettingsSigner(key.file())
                    .signAndSave(written.stream().map(SettingsBuffer::read).toList(), signer -> {
                        if (!signer.equals(key.key())) {
                            throw UserError.badInput(
                                    key.file() + " does not match its .pub file, so the roster lists another key");
                        }
                    })
                    .size();
            context.say("Signed " + count + (count == 1 ? " setting" : " settings") + " with " + key.file() + ".");
        } catch (UserError e) {
            throw UserError.badInputLine(e.getMessage() + ". The files are written; sign them with: "
                    + signCommand(folder) + " --key " + ShellWord.of(key.file()));
        }
    }

    private static String signCommand(InstallFolder folder) {
        return "holdpoint settings sign -f " + ShellWord.of(folder.settings());
    }

    /** @param forRoster the signatures that a new version of the roster lacks */
    private void printSteps(
            InitContext context,
            InstallFolder folder,
            NewStacks stacks,
            List<String> forRoster,
            List<String> afterInstall) {
        List<String> missing = new ArrayList<>(forRoster);
        missing.addAll(MissingSignatures.of(context.settings(folder), SettingsReader.read(folder.roster())));
        List<String> steps = new ArrayList<>(stacks.cloud().roles().steps());
        stacks.ci().step().ifPresent(steps::add);
        steps.addAll(stacks.steps(folder));

        if (!missing.isEmpty()) {
            context.say("");
            context.say("Signatures are missing:");
            missing.forEach(line -> context.say("  " + line));
            steps.add("Each signer reads the settings and signs, one after the other: " + signCommand(folder));
        }
        steps.add("holdpoint install " + ShellWord.of(folder.root())
                + (options.secrets == null ? "" : " --secrets " + ShellWord.of(options.secrets))
                + options.cluster.helmFlags().stream()
                        .map(flag -> flag.replaceFirst("^--kube-context", "--context")
                                .split("=", 2))
                        .map(flag -> " " + flag[0] + " " + ShellWord.of(flag[1]))
                        .collect(Collectors.joining()));

        steps.addAll(WriteBackChoice.steps(stacks.stacks(), folder));
        steps.addAll(stacks.cloud().states().steps());
        steps.addAll(afterInstall);
        context.say("");
        context.say("Next:");
        for (int i = 0; i < steps.size(); i++) {
            context.say("  " + (i + 1) + ". " + steps.get(i));
        }
    }
}
