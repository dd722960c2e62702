package dev.holdpoint.cli.route;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.CloneOptions;
import dev.holdpoint.cli.clone.FetchedLedger;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.settings.Takeovers;
import dev.holdpoint.settings.proposal.SettingsFiles;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the settings in force from the verified ledger of the user's clone. */
public final class LedgerSettings {

    private final ChangeRemote remote;
    private final UserTerminal terminal;
    private Optional<Sha256> root;
    private String commit = "";
    private History history;
    private SettingsSet inForce;

    /** Without a first roster's fingerprint, the clone remembers the one that it sees first, as SSH does with a host's key. */
    public LedgerSettings(ChangeRemote remote, UserTerminal terminal, Optional<Sha256> root) {
        this.remote = remote;
        this.terminal = terminal;
        this.root = root.or(() -> Sha256.tryParse(
                remote.git().attempt("config", "--get", option()).output().strip()));
        refresh();
        remote.git().run("config", option(), this.root.orElseThrow().hex());
    }

    public static LedgerSettings of(CloneOptions clone, UserTerminal terminal, Optional<Sha256> root) {
        return new LedgerSettings(
                clone.remote(terminal.user())
                        .orElseThrow(
                                () -> UserError.badInput(
                                        "this is no clone of the repository that Holdpoint manages; go to yours, or name it with --repo and --remote")),
                terminal,
                root);
    }

    /** Empty unless the clone's repository has its settings in Git. */
    public static Optional<LedgerSettings> ifInRepository(CloneOptions clone, UserTerminal terminal) {
        return clone.remote(terminal.user())
                .filter(it -> it.has(RefNames.LEDGER))
                .filter(it -> Takeovers.versions(it.ledger()).reversed().stream()
                        .limit(1)
                        .anyMatch(spec -> spec.settingsPath != null))
                .map(it -> new LedgerSettings(it, terminal, Optional.empty()));
    }

    private String option() {
        return "holdpoint." + remote.name() + ".rosterPin";
    }

    /** Fetches the ledger again. */
    private void refresh() {
        String head = remote.fetch(RefNames.LEDGER_BRANCH)
                .orElseThrow(() -> UserError.badInputLine(remote.name() + " has no branch " + RefNames.LEDGER_BRANCH
                        + "; go to a clone of the repository for which Holdpoint is installed"));
        if (head.equals(commit)) {
            return;
        }
        try {
            history = FetchedLedger.verified(remote.local(), head, root).history();
        } catch (UserError e) {
            throw root.isEmpty()
                    ? e
                    : e.followedBy(" This clone has the fingerprint in `git config " + option() + "`.");
        }
        inForce = SettingsSet.of(history);
        commit = head;
        if (root.isEmpty()) {
            root = Optional.of(inForce.rosterPin());
            terminal.say("This clone now trusts the installation whose rosterPin is "
                    + root.orElseThrow().hex() + ".");
        }
    }

    /** Returns once these versions are in force. */
    public void await(List<HasMetadata> versions, Duration limit) {
        if (!comeIntoForce(versions, limit)) {
            throw notInForce(limit);
        }
    }

    /** Waits for the versions of a pull request. Returns false if they are not merged by then. */
    boolean awaitMerged(List<HasMetadata> versions, Duration limit) {
        boolean done = comeIntoForce(versions, limit);
        if (!done && versions.stream().noneMatch(files(base())::isBehind)) {
            throw notInForce(limit);
        }
        return done;
    }

    private boolean comeIntoForce(List<HasMetadata> versions, Duration limit) {
        boolean done = new Poller(Duration.ofSeconds(1), limit).until(() -> {
            refresh();
            return versions.stream().allMatch(inForce::has);
        });
        if (done) {
            // The ledger counts whole seconds, and a change must be opened later than its lift.
            Poller.pause(Duration.ofSeconds(1));
        }
        return done;
    }

    private static UserError notInForce(Duration limit) {
        return UserError.unavailable("signed, but not in force after " + limit.toSeconds()
                + " s. Holdpoint keeps trying; `holdpoint doctor` says why");
    }

    public ChangeRemote remote() {
        return remote;
    }

    public History history() {
        return history;
    }

    public SettingsSet inForce() {
        return inForce;
    }

    public Sha256 root() {
        return root.orElseThrow();
    }

    public RepositorySpec repository() {
        return inForce.repository().getSpec();
    }

    /** The folder of the settings in the repository. */
    public String folder() {
        return Optional.ofNullable(repository().settingsPath)
                .orElseThrow(
                        () -> UserError.badInput(
                                "this installation's settings are not in its repository. Move them there with `holdpoint settings move`, or edit them with `holdpoint settings edit`"));
    }

    /** The documents that belong into that folder. */
    public List<HasMetadata> deliverable() {
        return inForce.all(HasMetadata.class).stream()
                .filter(it -> !(it instanceof ChangeRepository))
                .toList();
    }

    /** Fetches the base branch, and returns its head. */
    public String base() {
        return remote.fetch(repository().baseBranch)
                .orElseThrow(() -> UserError.badInputLine(remote.name() + " has no branch " + repository().baseBranch));
    }

    public SettingsFiles files(String at) {
        return SettingsFiles.read(folder(), remote.local().tree(at, folder()));
    }
}
