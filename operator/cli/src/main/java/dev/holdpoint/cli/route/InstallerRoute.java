package dev.holdpoint.cli.route;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.SettingsTree;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Edits settings in the installation's folder, and applies them with the installer's credential. The caller closes the client. */
public final class InstallerRoute implements SettingsRoute {
    private static final Duration POLL = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final UserTerminal terminal;
    private final Duration timeout;
    private final SettingsSet current;
    private final DocumentSearch search;

    /** Without a folder, it searches those that the user has installed from. */
    public InstallerRoute(KubernetesClient client, Optional<Path> folder, UserTerminal terminal, Duration timeout) {
        this.client = client;
        this.terminal = terminal;
        this.timeout = timeout;
        this.current = new SettingsSet(new ClusterSettings(client).all().values());
        this.search = new DocumentSearch(folder, terminal.user().environment(), current.people(), new HashMap<>());
    }

    @Override
    public SettingsSet current() {
        return current;
    }

    @Override
    public boolean isInForce(HasMetadata object) {
        return ((CustomResource<?, ?>) object).getStatus() instanceof SettingsStatus status
                && Objects.equals(status.inForce, SettingsSet.version(object));
    }

    @Override
    public boolean hasUsed(DeletionGuard guard, GuardLift lift) {
        return isInForce(guard) && !has(guard.getStatus().lifted, lift);
    }

    private static boolean has(List<String> addresses, GuardLift lift) {
        return addresses != null && addresses.contains(lift.address);
    }

    @Override
    public DocumentEditor editor(HasMetadata object) {
        return search.find(object.getClass(), object.getMetadata().getName())
                .or(() -> object instanceof DeletionGuard guard && guard.getSpec().version == 0
                        ? search.find(InfrastructureStack.class, guard.getSpec().stack)
                                .map(stack -> create(guard, stack.file()))
                        : Optional.empty())
                .orElseThrow(
                        () -> UserError.badInputLine(
                                "found no folder with the " + word(object)
                                        + " and this cluster's roster. Name the installation's folder with --dir, and update it from Git or with `holdpoint settings pull`"));
    }

    /** Such as "guard shop-data". */
    private static String word(HasMetadata object) {
        return object.getKind().replaceFirst(".*(?=[A-Z])", "").toLowerCase(Locale.ROOT) + " "
                + object.getMetadata().getName();
    }

    private DocumentEditor create(DeletionGuard guard, Path stackFile) {
        Path parent = stackFile.toAbsolutePath().getParent();
        Path folder = parent.endsWith("stacks") ? parent.getParent() : parent;
        if (Files.exists(folder.resolve("guards/" + guard.getMetadata().getName() + ".yaml"))) {
            throw UserError.badInputLine(
                    "the file of the new " + word(guard) + " exists in " + folder.resolve("guards") + "; rename it");
        }
        return new SettingsTree(folder, List.of(), current.people()).put(new CanonicalSettings().unsigned(guard, 1));
    }

    @Override
    public String howToEdit(DocumentEditor editor) {
        return "with `holdpoint settings edit -f " + ShellWord.of(editor.file()) + "` and `holdpoint install`";
    }

    /** The file itself is the draft, and the command continues with it. */
    @Override
    public boolean isUnderWay(String title) {
        return false;
    }

    @Override
    public boolean deliver(String title, List<DocumentEditor> editors) {
        SettingsBuffer.save(editors.stream().map(DocumentEditor::buffer).toList());
        List<DocumentEditor> signed =
                editors.stream().filter(it -> it.missing().isEmpty()).toList();
        signed.forEach(it -> apply(it.object()));
        signed.forEach(it -> await(it.object()));
        if (!signed.isEmpty()) {
            // The ledger counts whole seconds, and a change must be opened later than its lift.
            Poller.pause(Duration.ofSeconds(1));
        }
        signed.forEach(it -> terminal.say(version(it) + " is applied. Commit the file."));
        List<DocumentEditor> open =
                editors.stream().filter(it -> !signed.contains(it)).toList();
        open.forEach(it -> terminal.say(version(it) + " is not applied yet: " + String.join("; ", it.missing()) + "."));
        if (!open.isEmpty()) {
            terminal.say(
                    open.size() == 1
                            ? "Commit and push the file. Each signer reads it, and runs this on their copy:"
                            : "Commit and push the files. Each signer reads them, and runs this on their copy:");
            terminal.say("  " + DocumentEditor.signCommand(open));
        }
        return open.isEmpty();
    }

    private static String version(DocumentEditor editor) {
        return "Version " + SettingsSet.version(editor.object()) + " in " + editor.file();
    }

    @Override
    public void confirmLoss(List<String> subjects, String digest, boolean digestGiven) {
        if (!digestGiven && !terminal.confirms("Sign this?")) {
            throw new UserError(
                    Exit.HUMANS,
                    "nothing was signed. Without a terminal, read the list above, and add --confirm " + digest);
        }
    }

    @Override
    public List<String> howToFinish(String command, String nextStep) {
        return List.of("When you have their signatures, apply it:", "  " + command);
    }

    private Optional<HasMetadata> stored(HasMetadata like) {
        return Optional.ofNullable(KubeFailure.of(
                "read the " + word(like), () -> client.resource(like).get()));
    }

    private void apply(HasMetadata next) {
        Optional<HasMetadata> stored = stored(next);
        if (stored.filter(it -> !current.has(it)).isPresent()) {
            throw UserError.unavailable("somebody edited the " + word(next)
                    + " just now. Update the folder from Git, and run this command again");
        }
        if (stored.filter(it -> isInForce(it) && SettingsSet.same(it, next)).isEmpty()) {
            KubeFailure.of(
                    "apply the " + word(next) + " (its file is signed; an installer can apply it)",
                    () -> stored.isEmpty()
                            ? client.resource(next).create()
                            : new ClusterSettings(client).replace(stored.get(), next));
        }
    }

    private void await(HasMetadata next) {
        if (!new Poller(POLL, timeout)
                .until(() -> stored(next)
                        .filter(this::isInForce)
                        .filter(it -> !(it instanceof DeletionGuard guard) || isLifted(guard))
                        .isPresent())) {
            throw UserError.unavailable("the " + word(next) + " is applied, but not in force after "
                    + timeout.toSeconds() + " s. Check `holdpoint doctor`, then run this command again");
        }
    }

    /** The status lists a new lift once the ledger has it. */
    private boolean isLifted(DeletionGuard guard) {
        GuardLift lift = guard.getSpec().lifts.getLast();
        if (!has(guard.getStatus().lifted, lift) && has(guard.getStatus().missing, lift)) {
            throw UserError.badInputLine(
                    "the lift is applied, but the state of " + guard.getSpec().stack + " has no " + lift.address
                            + ". Unless the change imports it, check the address and its instance key, and lift that one");
        }
        return guard.getSpec().lifts.stream().anyMatch(it -> has(guard.getStatus().lifted, it));
    }

    @Override
    public boolean delaysWeakening() {
        return false;
    }
}
