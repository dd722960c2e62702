package dev.holdpoint.cli.install;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.KnownFolders;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.StandardOutput;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.folder.Home;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.cli.route.ClusterSettings;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code install}: brings a cluster to what the folder of {@code init} describes. */
@Command(
        name = "install",
        description = {
            "Installs or updates Holdpoint from the folder that `holdpoint init` wrote: checks the values, the cluster and the signatures,"
                    + " installs the chart, creates the Secrets, applies the settings, and waits until all is ready."
                    + " It then offers to import the states that init found. It is safe to run again, and deletes only the optional objects that a chart value turns off.",
            "Exit 0 when ready; 2 for bad input; 4 when signatures are missing or an import is refused; 5 when the cluster does not answer;"
                    + " 6 when an administrator must act."
        })
public final class InstallCommand extends CliCommand {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(paramLabel = "DIR", description = "the folder that `holdpoint init` wrote")
    private Path root;

    @Option(
            names = "--dry-run",
            description = "print the manifests, without Secrets, for Argo CD or Flux; needs no cluster")
    private boolean dryRun;

    @Option(
            names = "--without-settings",
            description =
                    "with --dry-run: leave out the roster, policies, guards and stacks, which pull requests change")
    private boolean withoutSettings;

    @Option(names = "--only-settings", description = "with --dry-run: print only what --without-settings leaves out")
    private boolean onlySettings;

    @Option(
            names = "--secrets",
            paramLabel = "FOLDER",
            description = "where `holdpoint init` put the keys and tokens, if it was given this option")
    private Path secrets;

    @Option(
            names = "--keep-secrets",
            description = "keep the local copy of keys and tokens, to install on a new cluster again")
    private boolean keepSecrets;

    @Option(
            names = "--import-states",
            description = "open the import of each local state that `holdpoint init` found, without asking")
    private boolean importStates;

    @Option(
            names = "--change-policies",
            description = "install even if applies then stop until the changed admission policies are acknowledged")
    private boolean changePolicies;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description =
                    "how long to wait until all is ready, and again for the plans of imports (default: ${DEFAULT-VALUE})")
    private int timeout = 600;

    @Override
    protected int run() {
        if ((withoutSettings || onlySettings) && (!dryRun || withoutSettings == onlySettings)) {
            throw UserError.badInput("pass --dry-run with either --without-settings or --only-settings");
        }
        InstallFolder folder = new InstallFolder(root);
        ChartValues values = folder.chartValues();
        FolderSettings settings = FolderSettings.read(folder.settings());
        List<HasMetadata> agents = Files.exists(folder.agents())
                ? ManifestFile.read(
                        folder.agents(),
                        SettingsReader.text(folder.agents()),
                        List.of("ServiceAccount", "Role", "RoleBinding"),
                        Namespaces.AGENTS)
                : List.of();
        Helm helm = new Helm(Home.ofLauncher(), values);
        RenderedChart chart = helm.render();
        if (dryRun) {
            new ValuesCheck(values, chart, terminal::note).require();
            print(chart.text(), values, agents, settings);
            return Exit.DONE;
        }
        try (KubernetesClient client = cluster.client()) {
            return install(client, helm, chart, values, agents, settings);
        }
    }

    private PrivateFolder privateFolder(ChartValues values) {
        return secrets == null
                ? PrivateFolder.of(values.rosterPin().hex(), System.getenv())
                : new PrivateFolder(secrets);
    }

    private void print(String chart, ChartValues values, List<HasMetadata> agents, FolderSettings settings) {
        FolderSignatures signatures = new FolderSignatures(values.rosterPin(), Map.of());
        if (signatures.isPinned(settings)) {
            signatures.require(settings);
        } else {
            terminal.note(
                    "The roster is not the pinned first one, so signatures cannot be checked without the cluster.");
        }
        GitOpsManifests manifests = new GitOpsManifests(chart, values, agents, settings, new InstallFolder(root));
        String text = onlySettings
                ? manifests.onlySettings()
                : withoutSettings ? manifests.withoutSettings() : manifests.all();
        StandardOutput.write(System.out, text.getBytes(StandardCharsets.UTF_8));
        if (onlySettings) {
            return;
        }
        manifests.settingsSteps(withoutSettings).forEach(terminal::note);
        Path file = privateFolder(values).secrets();
        if (Files.exists(file)) {
            terminal.note("The Secrets are not included. Create them once: kubectl create -f " + ShellWord.of(file));
        }
        StackSecretFiles.read(privateFolder(values), settings)
                .forEach(files ->
                        terminal.note("Create this stack's Secret once, and delete the folder: " + files.command()));
        existingStates(settings.all(InfrastructureStack.class), privateFolder(values))
                .forEach(state -> terminal.note("Import this state once, after the first sync: " + state.command()));
    }

    private int install(
            KubernetesClient client,
            Helm helm,
            RenderedChart chart,
            ChartValues values,
            List<HasMetadata> agents,
            FolderSettings inFolder) {
        ProgressLog log = new ProgressLog(terminal, Duration.ofSeconds(timeout));
        ClusterCheck check = new ClusterCheck(client, values, log::warn);
        log.ok(check.require());
        new ValuesCheck(values, chart, log::warn).require();
        new WorkloadCheck(client, values, log::warn).require(chart);
        log.ok("the new pods are valid, and the new admission policies admit them");
        Home.ofLauncher()
                .image()
                .filter(own -> !values.image().endsWith(own.substring(own.indexOf('@') + 1)))
                .ifPresent(
                        own -> log.warn(
                                values.file() + " names another image than this release's, " + own
                                        + ". With an image of another release, nothing is applied (docs/install/install.md#upgrades)."));
        ClusterSettings stored = new ClusterSettings(client);
        FolderSettings settings = inFolder.withDelivered(stored.inForce(), log::warn);
        PendingRecovery recovery = new PendingRecovery(settings);
        new FolderSignatures(values.rosterPin(), recovery.inForce(stored.inForce())).require(settings);
        stored.requireReferences(settings);
        log.ok(settings.documents().size() + " settings have their signatures");
        settings.all(ChangeRepository.class)
                .forEach(repository ->
                        values.blockedRepository(repository.getSpec().url).ifPresent(log::warn));
        PrivateFolder local = privateFolder(values);
        RoleSecretFile keys = new RoleSecretFile(client, local.secrets());
        keys.require(values, settings.all(ChangeRepository.class));
        List<StackSecretFiles> stackSecrets = StackSecretFiles.read(local, settings);
        Optional<BucketKey> bucketKey = BucketKey.of(
                System.getenv(),
                settings.all(ChangeRepository.class),
                settings.all(InfrastructureStack.class),
                values.usesKms());
        Optional<String> acknowledgement = check.policyChange(helm)
                .map(why -> why
                        + ". Applies then stop until that is acknowledged (docs/operate/two-person-operations.md).");
        if (acknowledgement.isPresent() && !changePolicies) {
            throw UserError.refused(acknowledgement.get() + " Nothing was changed; add --change-policies to go ahead.");
        }

        createReleaseNamespace(client);
        helm.install(cluster.helmFlags());
        log.ok("the chart is installed, with cluster hardening in " + values.hardening());
        List<String> written = keys.apply();
        if (!written.isEmpty()) {
            log.ok("Secrets created: " + String.join(", ", written));
        }
        bucketKey.ifPresent(key -> key.store(client, log));
        List<String> differing = keys.differing();
        differing.forEach(name -> log.warn("the Secret " + name + " differs from " + local.secrets()
                + ", and is kept. To use the file's, delete that Secret and run this again."));
        stackSecrets.forEach(files -> files.store(client, log));
        log.await(new Readiness(client)::crds);
        agents.forEach(object -> KubeFailure.of(
                "apply " + SettingsSet.key(object),
                () -> client.resource(object)
                        .fieldManager("holdpoint")
                        .forceConflicts()
                        .serverSideApply()));
        ForgeReadiness forge = new ForgeReadiness(client, settings, Clock.systemUTC());
        forge.repeatFailedChecks();
        int applied = stored.apply(settings);
        log.ok(applied + " settings applied, " + (settings.documents().size() - applied) + " unchanged");
        new KnownFolders(System.getenv())
                .remember(root)
                .ifPresent(why -> log.warn(why + "; pass --dir when you lift a guard"));

        log.await(new PodReadiness(client, chart)::obstacle);
        log.ok("all pods are ready");
        new NodeCheck(client, values)
                .roomForApplies(chart.installation().runPods())
                .ifPresent(log::warn);
        Set<String> unrecovered = recovery.waiting(client);
        FolderSettings usable = recovery.without(unrecovered);
        Readiness ready = new Readiness(client);
        // A refused token keeps the settings from being recorded, so both are watched together.
        log.await(() -> Obstacle.worst(Stream.of(ready.accepted(usable), forge.obstacle())));
        log.ok("the settings are accepted, and the repository is accessible");
        acknowledgement.ifPresentOrElse(log::warn, () -> {
            log.await(() -> ready.canary(values.image()));
            log.ok("the admission policies deny what they must");
            log.await(() -> ready.inForce(usable));
            log.ok("the settings are in force");
        });
        stored.besides(settings)
                .forEach(id -> log.warn(id + " is in the cluster but not in the folder, and stays in force"));
        SettingsInRepository.propose(usable, new InstallFolder(root), values.rosterPin(), terminal, log);
        if (!keepSecrets && differing.isEmpty() && keys.deleteFile()) {
            log.ok("deleted the local copy of keys and tokens, " + local.secrets());
        }
        if (!keepSecrets) {
            stackSecrets.forEach(files -> files.deleteStored(log));
        }
        terminal.say("");
        terminal.say(
                acknowledgement.isEmpty()
                        ? "Holdpoint is ready."
                        : "Holdpoint is installed. Applies wait for the acknowledgement.");
        if (!unrecovered.isEmpty()) {
            terminal.say("Stacks that wait for their state: " + unrecovered.size() + ". Run: holdpoint recover "
                    + ShellWord.of(root) + " --state-key "
                    + (Files.exists(local.statesKey()) ? ShellWord.of(local.statesKey()) : "FILE") + cluster.flags());
        }
        return finish(client, local, agents, settings, usable);
    }

    /** @param usable the settings without the stacks that wait for a recovery */
    private int finish(
            KubernetesClient client,
            PrivateFolder local,
            List<HasMetadata> agents,
            FolderSettings settings,
            FolderSettings usable) {
        boolean hasStacks = !settings.all(InfrastructureStack.class).isEmpty();
        if (!hasStacks) {
            terminal.say(
                    "The folder has no stack yet. Push a root module, and run: holdpoint init " + ShellWord.of(root));
        }
        Optional<String> agent = agents.stream()
                .filter(ServiceAccount.class::isInstance)
                .map(account -> account.getMetadata().getName())
                .findFirst();
        StateClient states = new StateClient(client);
        List<InfrastructureStack> stateless = usable.all(InfrastructureStack.class).stream()
                .filter(stack -> states.stackState(stack.getMetadata().getName())
                        .map(StackState::getStatus)
                        .map(status -> status.current)
                        .isEmpty())
                .toList();
        String flags = cluster.flags();
        new NextSteps(client, settings, terminal).print(local, agent.filter(any -> hasStacks), stateless, flags);
        return new ImportOffer(
                        client,
                        terminal,
                        question -> importStates
                                || terminal.prompt("\n" + question + " [Y/n] ")
                                        .filter(it -> it.strip().matches("(?i)(y|yes)?"))
                                        .isPresent(),
                        flags,
                        Duration.ofSeconds(timeout))
                .run(existingStates(stateless, local), settings);
    }

    private List<StateToImport> existingStates(List<InfrastructureStack> stacks, PrivateFolder local) {
        return stacks.stream()
                .flatMap(stack -> StateToImport.of(stack, local).stream())
                .toList();
    }

    private static void createReleaseNamespace(KubernetesClient client) {
        var namespace = client.resource(Helm.releaseNamespace());
        KubeFailure.of(
                "create the namespace " + Helm.NAMESPACE, () -> namespace.get() == null ? namespace.create() : null);
    }
}
