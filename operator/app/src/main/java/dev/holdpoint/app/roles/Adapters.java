package dev.holdpoint.app.roles;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.app.credentials.GitLogins;
import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.git.ledger.PunctualLedger;
import dev.holdpoint.kubernetes.KubeAdmissionHealth;
import dev.holdpoint.kubernetes.KubeGrants;
import dev.holdpoint.kubernetes.KubeSecrets;
import dev.holdpoint.kubernetes.KubeSettings;
import dev.holdpoint.kubernetes.storage.KubePlans;
import dev.holdpoint.kubernetes.storage.KubeRunLogs;
import dev.holdpoint.kubernetes.storage.KubeStateStore;
import dev.holdpoint.kubernetes.storage.PlanShare;
import dev.holdpoint.ports.ServerTime;
import dev.holdpoint.ports.SteadyClock;
import dev.holdpoint.ports.forge.ForgeProfile;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.providercache.ModuleCache;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.settings.SettingsVerifier;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Creates the adapters that implement a process's ports, once per repository. */
public final class Adapters {
    private static final Duration WATCH = Duration.ofSeconds(2);

    private final KubernetesClient client;
    private final Sha256 rosterPin;
    private final Git git;
    private final Cipher cipher;
    private final PlanShare plans;
    private final CanonicalSettings texts = new CanonicalSettings();

    private final Map<String, Repository> repositories = new ConcurrentHashMap<>();
    private final Map<String, GitLedgerReader> readers = new ConcurrentHashMap<>();
    private final Map<String, Ledger> ledgers = new ConcurrentHashMap<>();

    /** One thread keeps the order; it holds no process back that ends. */
    private final Executor beside =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());

    /**
     * @param rosterPin fingerprint of the first roster
     * @param git how this process reaches its repositories
     * @param cipher closes what it stores
     * @param plans what all plans together may take of the cluster's etcd
     */
    public Adapters(KubernetesClient client, Sha256 rosterPin, Git git, Cipher cipher, PlanShare plans) {
        this.cipher = cipher;
        this.plans = plans;
        this.client = client;
        this.rosterPin = rosterPin;
        this.git = git;
    }

    /**
     * How a process reaches its repositories.
     *
     * @param logins asked before each fetch and push
     * @param folder for Git objects; losing it costs a fetch
     * @param snapshotLife for how long reconciles use the refs of the last fetch; zero in a process that does not poll
     * @param scope which refs of it
     * @param limits how much of it
     */
    public record Git(
            GitLogins logins,
            Path folder,
            Duration snapshotLife,
            Function<ChangeRepository, RefScope> scope,
            GitRemote.Limits limits) {
        /** The refs that a role polls. */
        Git(GitLogins logins, Path folder, Duration snapshotLife) {
            this(
                    logins,
                    folder,
                    snapshotLife,
                    spec -> RefScope.ofRole(spec.getSpec().baseBranch),
                    GitRemote.Limits.USUAL);
        }
    }

    public RoleDependencies parts(Runs runs) {
        return parts(ports(runs), WATCH);
    }

    /** The same for the operator or the attestor, which download modules. */
    RoleDependencies parts(Runs runs, RoleCredentials credentials, Duration pollInterval) {
        return parts(
                ports(runs)
                        .with(new ModuleCache(
                                credentials::modules, StaticScan.json(), Clock.systemUTC(), Duration.ofSeconds(10))),
                pollInterval);
    }

    private RoleDependencies parts(Ports ports, Duration pollInterval) {
        return new RoleDependencies(
                client, ports, OperatorSignatures::good, pollInterval, beside, Forges.NONE, Lister.uncached(client));
    }

    private Ports ports(Runs runs) {
        KubeSettings settings = new KubeSettings(client);
        return new Ports(
                settings,
                new SettingsVerifier(settings, texts, rosterPin),
                this::repository,
                this::reader,
                new KubePlans(client, cipher, plans),
                new KubeGrants(client),
                runs,
                new KubeStateStore(client, Clock.systemUTC(), cipher),
                new RoundDerivation(
                        new PlanDerivation(new EngineFormats(), CatalogFiles.load(), new CelRules()), StaticScan::of),
                Clock.systemUTC(),
                new SteadyClock(),
                new KubeAdmissionHealth(client, Clock.systemUTC()),
                new KubeSecrets(client, cipher),
                Optional.empty());
    }

    RunLogs logs() {
        return new KubeRunLogs(client, cipher);
    }

    PendingSettings pendingSettings() {
        return new PendingSettings(texts, rosterPin);
    }

    /** A ledger that can append, for the one role that has its key. */
    Ledger ledger(ChangeRepository spec, SshSigner attestor, ServerTime time) {
        return ledgers.computeIfAbsent(
                key(spec), k -> new PunctualLedger(reader(spec).writer(attestor), time));
    }

    private GitLedgerReader reader(ChangeRepository spec) {
        git.logins().check(spec);
        return readers.computeIfAbsent(
                key(spec),
                k -> new GitLedgerReader(
                        repository(spec),
                        rosterPin,
                        SshPublicKey.parseLine(spec.getSpec().attestorKey).ok()));
    }

    private Repository repository(ChangeRepository spec) {
        git.logins().check(spec);
        return repositories.computeIfAbsent(
                key(spec),
                k -> new JGitRepository(
                                git.folder().resolve(k),
                                new GitRemote(
                                        spec.getSpec().url,
                                        Optional.ofNullable(spec.getSpec().caBundle),
                                        Optional.ofNullable(spec.getSpec().hostKey),
                                        Optional.empty(),
                                        git.limits()),
                                git.scope().apply(spec),
                                CommitStyle.of(spec.getSpec()),
                                () -> credential(spec))
                        .keepingRefsFor(git.snapshotLife())
                        .pushingTo(profile(spec)));
    }

    private static Optional<ForgeProfile> profile(ChangeRepository spec) {
        return Optional.ofNullable(spec.getSpec().forge).map(forge -> ForgeProfile.of(forge.type));
    }

    private GitRemote.Credential credential(ChangeRepository spec) {
        GitLogin login = git.logins().login(spec);
        return new GitRemote.Credential(login.user(), login.secret());
    }

    /** Another URL, proof of the remote, base branch, commit style or limit on pushes is another local copy. */
    private static String key(ChangeRepository spec) {
        String identity = spec.getSpec().url + "\n" + spec.getSpec().caBundle + "\n" + spec.getSpec().hostKey + "\n"
                + spec.getSpec().baseBranch + "\n" + CommitStyle.of(spec.getSpec()) + "\n"
                + profile(spec).map(ForgeProfile::refsPerPush).orElse(OptionalInt.empty());
        return Sha256.of(identity.getBytes(StandardCharsets.UTF_8)).shortName(20);
    }
}
