package dev.holdpoint.app.roles;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.app.credentials.ReaderLogin;
import dev.holdpoint.app.credentials.ReaderRunApi;
import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.app.credentials.SecretDecryption;
import dev.holdpoint.app.runs.PodDependencies;
import dev.holdpoint.attestor.AttestorWiring;
import dev.holdpoint.attestor.RecoveryPointLookups;
import dev.holdpoint.attestor.housekeeping.SettingsRecorder;
import dev.holdpoint.controller.ControllerWiring;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.kubernetes.storage.PlanShare;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * The operator and the attestor in a {@link ShopWorld}, with Git and forges wired as in their pods: from the folders of their
 * Git Secrets, for whichever repositories the settings name.
 */
public final class WiredRoles {
    public final ControllerWiring controller;
    public final AttestorWiring attestor;
    public final SettingsRecorder recorder;

    /** What the operator's run pods talk to. */
    public final RunApi desk;

    private final ShopWorld world;
    private final Path folder;
    private final RoleCredentials ofOperator;

    /** @param folder has the Secrets in {@code operator-git/} and {@code attestor-git/}; Git objects go beside them */
    public WiredRoles(ShopWorld world, Path folder) {
        this.world = world;
        this.folder = folder;
        ofOperator = RoleCredentials.ofOperator(folder.resolve("operator-git"), SecretDecryption.none());
        RoleCredentials ofAttestor =
                RoleCredentials.ofAttestor(folder.resolve("attestor-git"), SecretDecryption.none());
        ofOperator.checkAtStart();
        ofAttestor.checkAtStart();
        RoleDependencies operator = role(ofOperator, "operator");
        controller = new ControllerWiring(operator, world.shop.key("ada"));
        desk = ReaderRunApi.of(controller, operator, ofOperator);
        RoleDependencies parts = role(ofAttestor, "attestor");
        Function<ChangeRepository, Ledger> ledgers = repository -> {
            Ledger ledger = new GitLedger(
                    parts.ports().repositories().apply(repository), world.shop.root(), world.shop.key("attestor"));
            ledger.read(Optional.empty());
            return ledger;
        };
        PendingSettings pending = new PendingSettings(new CanonicalSettings(), world.shop.root());
        attestor = new AttestorWiring(
                parts, ledgers, pending, RecoveryPointLookups.none(world.ports().steady()), Optional.empty());
        recorder =
                new SettingsRecorder(world.kube.client(), withGit(parts.ports(), Clock.systemUTC()), ledgers, pending);
    }

    /** The credential that an apply pod would be given. */
    public GitLogin reader(ChangeRepository repository) {
        return ofOperator.reader(repository);
    }

    /** The ports of an apply pod that was given this credential. */
    public Ports applyPod(Optional<GitLogin> reader, String namespace, String change) {
        Adapters.Git git = PodDependencies.git(
                new ReaderLogin(reader, Optional::empty, System::nanoTime),
                new RunPaths(folder.resolve("pod-" + change)),
                namespace,
                change);
        return withGit(parts(git).ports(), Clock.systemUTC());
    }

    private RoleDependencies role(RoleCredentials credentials, String name) {
        RoleDependencies parts = parts(new Adapters.Git(credentials, folder.resolve(name), Duration.ZERO));
        return new RoleDependencies(
                parts.client(),
                withGit(parts.ports(), world.ports().steady()),
                parts.signatures(),
                parts.watchInterval(),
                Runnable::run,
                new RoleForges(credentials),
                Lister.uncached(parts.client()));
    }

    private RoleDependencies parts(Adapters.Git git) {
        return new Adapters(world.kube.client(), world.shop.root(), git, Cipher.NONE, new PlanShare(1L << 30))
                .parts(world.runs);
    }

    /** The world's ports, whose date stands still, with the repositories and ledgers of the wiring. */
    private Ports withGit(Ports wired, Clock steady) {
        Ports ports = world.ports();
        return new Ports(
                ports.settings(),
                ports.settingsVerifier(),
                wired.repositories(),
                wired.ledgers(),
                ports.plans(),
                ports.grants(),
                ports.runs(),
                ports.stateStore(),
                ports.rounds(),
                ports.clock(),
                steady,
                ports.admissionHealth(),
                SecretStore.NONE,
                Optional.empty());
    }
}
