package dev.holdpoint.cli.init;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.route.DraftCommand;
import dev.holdpoint.cli.route.LedgerSettings;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.cli.route.RouteOptions;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsFile;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stack add}: drafts that edit of the settings. */
@Command(
        name = "add",
        abbreviateSynopsis = true,
        description = {
            "Opens a pull request with a stack for each root module that has none, and guards for its data. New stacks get the settings that the others share.",
            RouteOptions.EXIT
        })
public final class StackAddCommand extends DraftCommand {
    @Option(
            names = "--commit",
            paramLabel = "SHA",
            description =
                    "add the root modules that this commit of a pull request adds (default: those of the base branch)")
    private String commit;

    @Option(
            names = "--engine",
            paramLabel = "NAME@VERSION",
            description = "the engine (default: as the repository pins it, else the bundled OpenTofu)")
    private String engine;

    @Option(
            names = "--stage",
            paramLabel = "STAGE",
            description = "${COMPLETION-CANDIDATES} (default: guessed from the folder's name)")
    private Stage stage;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "where the module for new AWS roles goes (default: the installation's folder if you have it, else ~/holdpoint-roles)")
    private Path roles;

    @Option(names = "--env", paramLabel = "NAME=VALUE", description = InitOptions.ENV)
    private Map<String, String> unitEnvironment = new TreeMap<>();

    @Option(names = "--details", description = InitOptions.DETAILS)
    private boolean details;

    @Mixin
    private CloudOptions cloud = new CloudOptions();

    public StackAddCommand() {}

    public StackAddCommand(UserSession user) {
        super(user);
    }

    @Override
    protected String draft(PullRequestRoute route) {
        InitOptions options = new InitOptions();
        options.commit = commit;
        options.engine = engine;
        options.stage = stage;
        options.unitEnvironment = unitEnvironment;
        options.details = details;
        options.cloud = cloud;
        options.noCluster = true;
        options.local.use = false;
        InitContext context = InitContext.of(options, terminal);
        LedgerSettings ledger = route.ledger();
        InstallFolder folder = Optional.ofNullable(roles)
                .map(InstallFolder::new)
                .or(() -> InstallFolder.find(ledger.root(), context.environment()))
                .orElseGet(() -> new InstallFolder(context.path("~/holdpoint-roles")));
        cloud.check();
        ProposedCommit.check(options, folder, true);
        NewStacks stacks = find(context, folder, ledger);
        stacks.print(new InitReport(context));
        if (stacks.stacks().isEmpty()) {
            throw UserError.badInputLine("there is no new stack to add"
                    + (commit == null ? "; for a root module in a pull request, pass --commit" : ""));
        }
        stacks.files(folder).forEach((file, text) -> {
            List<HasMetadata> documents = read(file, text);
            route.addFile(LocalPaths.withSlashes(folder.settings().relativize(file)), text, documents);
            documents.forEach(route::editor);
        });
        NewFiles files = new NewFiles();
        files.update(stacks.cloud().roles().files());
        files.write();
        stacks.cloud().roles().steps().forEach(terminal::say);
        stacks.cloud().states().steps().forEach(terminal::say);
        return "Add the stack "
                + stacks.stacks().stream().map(it -> it.stack().name()).collect(Collectors.joining(", "));
    }

    /** Clones from the user's own remote, for which they have a login. */
    private static NewStacks find(InitContext context, InstallFolder folder, LedgerSettings ledger) {
        ChangeRepository repository = (ChangeRepository)
                new CanonicalSettings().unsigned(ledger.inForce().repository(), 1);
        String url =
                ledger.remote().git().value("remote", "get-url", ledger.remote().name());
        Matcher login = Pattern.compile("https://([^/@:]+:[^/@]+)@(.*)").matcher(url);
        repository.getSpec().url = url.replaceFirst("^https://[^/@]*@", "https://");
        List<InfrastructureStack> known = ledger.inForce().all(InfrastructureStack.class);
        return NewStacks.find(
                context,
                folder,
                repository.getSpec(),
                login.matches() ? Optional.of(login.group(1)) : Optional.empty(),
                LaterRun.template(
                        context,
                        folder,
                        ledger.inForce().roster(),
                        repository.getMetadata().getName(),
                        known.stream().filter(it -> it.getSpec().active()).toList()),
                known);
    }

    private static List<HasMetadata> read(Path file, String text) {
        try {
            return SettingsFile.read(file.getFileName().toString(), text);
        } catch (SettingsFile.Unreadable e) {
            throw UserError.badInputLine(e.getMessage());
        }
    }
}
