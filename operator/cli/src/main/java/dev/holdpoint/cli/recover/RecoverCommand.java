package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.aws.backend.S3BackendStore;
import dev.holdpoint.aws.copies.S3CopyStore;
import dev.holdpoint.cli.AwsProfileOption;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.KnownFolders;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.init.ReplacementSecrets;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.BackendStores;
import dev.holdpoint.ports.copies.CopyStores;
import dev.holdpoint.ports.state.Cipher;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code recover}: prepares the takeover by a new cluster, and stores the states there once it is installed. */
@Command(
        name = "recover",
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Rebuilds all stacks on a new cluster from the state copies or backends, the ledger and the saved state key. Run it with"
                    + " --prepare, sign the folder, run `holdpoint install`, and run it again without --prepare."
                    + " It is safe to repeat, and never replaces a state. After a forge was restored from a backup, use --same-cluster.",
            "Exit 0 when done; 2 for bad input; 4 when a stack or the ledger is refused; 5 when Git, the bucket or the"
                    + " cluster does not answer; 6 when an administrator must act."
        })
public final class RecoverCommand extends CliCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "the folder that `holdpoint init` wrote (default: the only one that you have installed from)")
    private Path root;

    @Option(
            names = "--state-key",
            paramLabel = "FILE",
            description = "the saved states.key; required without --same-cluster")
    private Path stateKey;

    @Option(
            names = "--prepare",
            description = "check the copies against the ledger, create new signing keys, and write the takeover into"
                    + " the folder; needs no cluster")
    private boolean prepare;

    @Option(
            names = "--same-cluster",
            description =
                    "with --prepare: continue on this cluster after its ledger has lost entries; needs no bucket or state key")
    private boolean sameCluster;

    @Option(names = "--dry-run", description = "download and check the copies, and write nothing")
    private boolean dryRun;

    @Option(
            names = "--accept",
            paramLabel = "STACK",
            split = ",",
            description =
                    "with --prepare: take the newest copy although the ledger cannot confirm that it is the last state")
    private Set<String> accept = new HashSet<>();

    @Option(names = "--skip", paramLabel = "STACK", split = ",", description = "with --prepare: leave this stack out")
    private Set<String> skip = new HashSet<>();

    @Option(
            names = "--amend",
            paramLabel = "STACK",
            split = ",",
            description =
                    "with --prepare: choose this stack's state again in a takeover that is installed; keeps the keys")
    private Set<String> amend = new HashSet<>();

    @Option(
            names = "--export",
            paramLabel = "STACK",
            description =
                    "print this stack's newest intact copy, even one that is older than the ledger; needs no cluster")
    private String export;

    @Option(names = "--head", paramLabel = "DIGEST", description = "an entry that the ledger must contain")
    private String head;

    @Option(
            names = "--git-url",
            paramLabel = "URL",
            description = "where your Git login reaches the repository (default: its spec.url)")
    private String gitUrl;

    @Option(
            names = "--secrets",
            paramLabel = "FOLDER",
            description = "where keys and tokens wait for install (default: below ~/.local/state/holdpoint)")
    private Path secrets;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "how long to wait for the takeover in the ledger (default: ${DEFAULT-VALUE})")
    private int timeout = 120;

    @Mixin
    private ReplacementSecrets replacement = new ReplacementSecrets();

    @Mixin
    private AwsProfileOption aws = new AwsProfileOption();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    private final CopyStores stores;
    private final BackendStores backends;

    public RecoverCommand() {
        stores = repository ->
                new S3CopyStore(repository.getSpec().stateCopies, aws.login(user, "the bucket of the copies"));
        backends = (repository, backend) -> new S3BackendStore(backend, aws.login(user, backend.address()));
    }

    public RecoverCommand(Map<String, String> environment, CopyStores stores, BackendStores backends) {
        super(UserSession.ofProcess().with(environment));
        this.stores = stores;
        this.backends = backends;
    }

    @Override
    protected int run() {
        root = root == null ? onlyKnownFolder() : root;
        InstallFolder files = new InstallFolder(root);
        ChartValues values = files.chartValues();
        FolderSettings folder = FolderSettings.read(files.settings());
        checkFlags(folder);
        String key = sameCluster ? "" : SettingsReader.text(stateKey).replace("\r\n", "\n");
        RecoverySource source = new RecoverySource(
                values.rosterPin(),
                Optional.ofNullable(gitUrl),
                SettingsReader.digest("--head", head),
                stores,
                backends,
                sameCluster ? Cipher.NONE : cipher(key, values));
        if (sameCluster) {
            try (KubernetesClient client = cluster.client()) {
                new SameClusterTakeover(client, new InstallFolder(root), terminal::say)
                        .prepare(source, dryRun, cluster.flags());
            }
        } else if (export != null) {
            CopyExport.print(export, repositoryOf(export, folder), source, terminal);
        } else if (prepare) {
            new NewClusterTakeover(terminal, root, stateKey, secrets, replacement, aws)
                    .prepare(folder, source, new TakeoverDraft.Decisions(accept, skip, amend), key, dryRun);
        } else {
            store(folder, source);
        }
        return Exit.DONE;
    }

    private Path onlyKnownFolder() {
        List<Path> known = new KnownFolders(user.environment()).all();
        require(known.size() == 1, "name the folder that `holdpoint init` wrote as the last argument");
        return known.getFirst();
    }

    private void checkFlags(FolderSettings folder) {
        List<String> named = Stream.of(accept, skip, amend).flatMap(Set::stream).toList();
        require(sameCluster || stateKey != null, "name the saved states.key with --state-key, or pass --same-cluster");
        require(
                !sameCluster || (prepare && named.isEmpty()),
                "--same-cluster needs --prepare, and takes no --accept, --skip or --amend");
        require(prepare || named.isEmpty(), "--accept, --skip and --amend need --prepare");
        require(!prepare || export == null, "pass either --prepare or --export");
        int repositories = folder.all(ChangeRepository.class).size();
        require(repositories > 0, root + " has no ChangeRepository; restore the folder from Git");
        require(
                repositories == 1 || (gitUrl == null && head == null),
                "--git-url and --head need a folder with one ChangeRepository");
        Stream.concat(named.stream(), Stream.ofNullable(export))
                .forEach(name -> require(stack(folder, name).isPresent(), root + " has no stack " + name));
    }

    private static Optional<InfrastructureStack> stack(FolderSettings folder, String name) {
        return folder.all(InfrastructureStack.class).stream()
                .filter(stack -> stack.getMetadata().getName().equals(name))
                .findFirst();
    }

    private Cipher cipher(String key, ChartValues values) {
        require(
                !values.statesKey().isEmpty(),
                "values.yaml has no statesKey, and an installation without one writes no copies");
        try {
            return HybridCipher.of(key, values.statesKey());
        } catch (Stalled | IllegalArgumentException e) {
            throw UserError.badInput(
                    stateKey + " does not contain the private key for statesKey in values.yaml; pass the states.key"
                            + " that `holdpoint init` wrote, with any keys that were added since");
        }
    }

    private void store(FolderSettings folder, RecoverySource source) {
        int refused = 0;
        try (KubernetesClient client = cluster.client()) {
            StateRecovery recovery = new StateRecovery(client, source, dryRun, terminal::say);
            for (ChangeRepository repository : folder.all(ChangeRepository.class)) {
                refused += recovery.run(repository, Duration.ofSeconds(timeout));
            }
        }
        if (refused > 0) {
            throw UserError.refused(
                    "stacks that were not recovered: " + refused + " (docs/operate/disaster-recovery.md)");
        }
        terminal.say(
                dryRun
                        ? "Nothing was written, because this is a dry run."
                        : "Done. Commit the folder, and revoke the former cluster's forge tokens and cloud trust.");
    }

    private ChangeRepository repositoryOf(String stack, FolderSettings folder) {
        String name = stack(folder, stack).orElseThrow().getSpec().repository;
        return folder.all(ChangeRepository.class).stream()
                .filter(it -> it.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow(() -> UserError.badInput(root + " has no ChangeRepository " + name));
    }

    private static void require(boolean valid, String otherwise) {
        if (!valid) {
            throw UserError.badInput(otherwise);
        }
    }
}
