package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.AwsProfileOption;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.clone.CloneOptions;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.route.InstallerRoute;
import dev.holdpoint.cli.route.LedgerSettings;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.cli.route.SettingsRoute;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.SigningKeyOption;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.cli.stateimport.StateFile;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.settings.RecordedStack;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cutover}: the options, and the user's side of a {@link Cutover}. */
@Command(
        name = "cutover",
        description = {
            "Leads stacks from observing to enforcing: checks their roles and the branch protection, signs their next versions,"
                    + " imports the backends' states, and keeps S3 backends current and locked, or says how to make them read-only."
                    + " Each person signs once and approves once, whatever the number of stacks."
                    + " Run it in your clone, with the credentials for the backend, and again after each step that it names.",
            "Exit 0 when the cutover is complete; 2 for bad input; 3 when people must act; 4 when the import is refused or the"
                    + " old backend was written after it; 5 to try again; 6 when a check fails."
        })
public final class CutoverCommand extends CliCommand {
    private static final String RETRY =
            "\nNext: correct that, and run the command again. It continues where it stopped.";

    @Parameters(paramLabel = "STACK", arity = "0..*", description = "names of stacks of one repository")
    private List<String> names = new ArrayList<>();

    @Option(names = "--all", description = "every stack of the clone's repository that observes or has observed")
    private boolean all;

    @Option(
            names = "--undo",
            description =
                    "hand the stacks back: they observe again, and their buckets are current and unlocked; needs spec.backend")
    private boolean undo;

    @Mixin
    private WriteBackOptions writeBack = new WriteBackOptions();

    @Option(names = "--yes", description = "ask nothing, not even whether the pipeline is turned off")
    private boolean yes;

    @Option(names = "--allow-empty", description = "go on although the backend has no resources")
    private boolean allowEmpty;

    @Option(names = "--skip-check-run", description = "do not start the run of `doctor --stack`")
    private boolean skipCheckRun;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "the folder with the settings (default: this folder, one that you installed from, or ~/holdpoint)")
    private Path folder;

    @Mixin
    private SigningKeyOption key = new SigningKeyOption();

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "a fresh output of `terraform state pull`, if this command cannot read the backend itself")
    private Path state;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "how long to wait for the cluster at each step (default: ${DEFAULT-VALUE})")
    private int timeout = 300;

    @Mixin
    private AwsProfileOption aws = new AwsProfileOption();

    @Mixin
    private CloneOptions clone = new CloneOptions();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    public CutoverCommand() {}

    public CutoverCommand(UserSession user) {
        super(user);
    }

    @Override
    protected int run() {
        try {
            return cutOver();
        } catch (UserError e) {
            throw e.followedBy(RETRY);
        } catch (Stalled e) {
            throw UserError.stalled(e.getMessage() + RETRY);
        } catch (Unavailable e) {
            throw UserError.unavailable(e.getMessage() + RETRY);
        }
    }

    private int cutOver() {
        if (state != null && state.toString().equals("-")) {
            throw UserError.badInput("--state takes a file, because standard input is for your answers");
        }
        writeBack.check();
        if (all != names.isEmpty()) {
            throw UserError.badInput("name the stacks, or pass --all instead");
        }
        if (undo && all) {
            throw UserError.badInput("--undo takes the names of the stacks, and not --all");
        }
        if (state != null && names.size() != 1) {
            throw UserError.badInput("--state has the state of one stack; name only that stack");
        }
        try (KubernetesClient client = cluster.client()) {
            Duration limit = Duration.ofSeconds(timeout);
            List<ClusterStack> named = names.stream()
                    .distinct()
                    .sorted()
                    .map(name -> new ClusterStack(client, name, limit))
                    .toList();
            requireOneRepository(named);
            clone.fetchLedger("Check your Git login.");
            History ledger = clone.ledger(Optional.of(ClusterStack.rosterPin(client)));
            List<ClusterStack> stacks = all ? everObserved(client, ledger, limit) : named;
            if (stacks.isEmpty()) {
                terminal.say("No stack of this repository has ever observed, so none needs a cutover.");
                return Exit.DONE;
            }
            LocalEngine engine = new LocalEngine(stacks.getFirst().stack().getSpec().engine.name, aws.forEngine(user));
            Workplace machine = new ThisMachine(stacks.getFirst(), engine);
            if (undo) {
                return new CutoverUndo(stacks, ledger, machine, terminal).run();
            }
            return new Cutover(machine, new ModeSwitch.Waivers(allowEmpty, skipCheckRun), terminal).run(stacks, ledger);
        }
    }

    private static void requireOneRepository(List<ClusterStack> stacks) {
        List<String> repositories = stacks.stream()
                .map(it -> it.stack().getSpec().repository)
                .distinct()
                .toList();
        if (repositories.size() > 1) {
            throw UserError.badInput("these stacks are in several repositories (" + String.join(", ", repositories)
                    + "); cut over those of each repository in a clone of it");
        }
    }

    private static List<ClusterStack> everObserved(KubernetesClient client, History ledger, Duration limit) {
        return ClusterObjects.all(client, InfrastructureStack.class).stream()
                .map(it -> it.getMetadata().getName())
                .filter(name ->
                        RecordedStack.lastObserving(name, ledger.proven()).isPresent())
                .sorted()
                .map(name -> new ClusterStack(client, name, limit))
                .toList();
    }

    private final class ThisMachine implements Workplace {
        private final ClusterStack stack;
        private final LocalEngine engine;
        private final TeamLogins logins = new TeamLogins(aws, terminal, backend -> writeBack.login(written(backend)));

        ThisMachine(ClusterStack stack, LocalEngine engine) {
            this.stack = stack;
            this.engine = engine;
        }

        @Override
        public BackendState pull(StateBackend backend) {
            if (state == null) {
                return logins.pull(engine, backend);
            }
            terminal.say("Taking " + state + " for the backend's current state. Pull it again before each run.");
            return BackendState.of(StateFile.read(state.toString()));
        }

        @Override
        public TeamLogins logins() {
            return logins;
        }

        @Override
        public Map<String, String> written(StateBackend observed) {
            return writeBack.written(observed, this::checkout, () -> stack.unitEnvironment(observed));
        }

        @Override
        public Optional<String> backendRole() {
            return writeBack.role();
        }

        @Override
        public Optional<BackendSpec> backendSpec(StateBackend observed) {
            return writeBack.spec(observed, written(observed));
        }

        @Override
        public boolean wantsWriteBack() {
            return writeBack.isWanted(terminal, !yes);
        }

        @Override
        public SettingsRoute route() {
            // An installation that only observes has merged nothing, and so has no settings in its repository yet.
            return Optional.of(clone)
                    .filter(any -> folder == null && stack.repository().getSpec().settingsPath != null)
                    .map(it -> LedgerSettings.of(it, terminal, Optional.of(ClusterStack.rosterPin(stack.client()))))
                    .filter(ledger -> !ledger.files(ledger.base()).documents().isEmpty())
                    .<SettingsRoute>map(ledger -> new PullRequestRoute(ledger, terminal, stack.limit()))
                    .orElseGet(() ->
                            new InstallerRoute(stack.client(), Optional.ofNullable(folder), terminal, stack.limit()));
        }

        @Override
        public Optional<InstallFolder> folder() {
            return Stream.ofNullable(folder)
                    .flatMap(it -> Stream.iterate(it.toAbsolutePath().normalize(), Objects::nonNull, Path::getParent))
                    .map(InstallFolder::new)
                    .filter(it -> Files.exists(it.values()))
                    .findFirst()
                    .or(this::installedFrom);
        }

        private Optional<InstallFolder> installedFrom() {
            return InstallFolder.find(ClusterStack.rosterPin(stack.client()), user.environment());
        }

        @Override
        public Path checkout() {
            return Path.of(new Clone(clone.folder()).git().value("rev-parse", "--show-toplevel"));
        }

        @Override
        public UserKey key(DocumentEditor editor) {
            return editor.key(key.file(), user.environment());
        }

        @Override
        public boolean confirms(String question) {
            return yes || terminal.confirms(question);
        }

        @Override
        public String engine() {
            return engine.name();
        }

        @Override
        public String again() {
            String givenFlags = (undo ? " --undo" : "")
                    + writeBack.flags()
                    + aws.flags()
                    + (allowEmpty ? " --allow-empty" : "")
                    + (skipCheckRun ? " --skip-check-run" : "")
                    + (folder == null ? "" : " --dir " + ShellWord.of(folder))
                    + key.file().map(it -> " --key " + ShellWord.of(it)).orElse("")
                    + (state == null ? "" : " --state " + ShellWord.of(state));
            return "holdpoint cutover " + (all ? "--all" : String.join(" ", names)) + givenFlags + clone.flags()
                    + cluster.flags();
        }

        @Override
        public String clusterFlags() {
            return cluster.flags();
        }
    }
}
