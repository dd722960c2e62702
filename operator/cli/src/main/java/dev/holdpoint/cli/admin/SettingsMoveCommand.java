package dev.holdpoint.cli.admin;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.install.FolderContents;
import dev.holdpoint.cli.install.InstallFolder;
import dev.holdpoint.cli.install.InstallerRoute;
import dev.holdpoint.cli.route.Dialog;
import dev.holdpoint.cli.route.LedgerSettings;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.cli.route.RouteOptions;
import dev.holdpoint.cli.route.SettingsRoute;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code settings move}: signs {@code settingsPath} into the ChangeRepository, applies that, and proposes the files. */
@Command(
        name = "move",
        mixinStandardHelpOptions = true,
        description = {
            "Moves an installation's settings into its repository, where they change by pull request. Run it in a clone, as an installer who signs settings, and again once the other signers have signed.",
            RouteOptions.EXIT
        })
public final class SettingsMoveCommand implements Callable<Integer> {
    private final UserSession user;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", description = "the folder that `holdpoint init` wrote")
    private Path root;

    @Mixin
    private RouteOptions options = new RouteOptions();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    public SettingsMoveCommand() {
        this(UserSession.ofProcess());
    }

    public SettingsMoveCommand(UserSession user) {
        this.user = user;
    }

    @Override
    public Integer call() {
        Dialog dialog = new Dialog(spec, user);
        return UserError.reported(spec, () -> {
            InstallFolder folder = new InstallFolder(root);
            LedgerSettings ledger =
                    options.ledger(dialog, Optional.of(new FolderContents(folder, dialog.input()).rosterPin()));
            if (ledger.repository().settingsPath == null && !optIn(ledger, dialog)) {
                dialog.say("When you have their signatures, run this command again.");
                return Exit.HUMANS;
            }
            try (PullRequestRoute route = new PullRequestRoute(ledger, dialog, options.timeout())) {
                dialog.say("Done: " + route.catchUp(folder.settings()) + ".");
            }
            return Exit.DONE;
        });
    }

    private boolean optIn(LedgerSettings ledger, Dialog dialog) {
        ChangeRepository old = ledger.inForce().repository();
        ChangeRepository next = (ChangeRepository) new CanonicalSettings().unsigned(old, old.getSpec().version + 1);
        next.getSpec().settingsPath = RepoPath.SETTINGS;
        try (KubernetesClient client = cluster.client();
                SettingsRoute route = new InstallerRoute(client, Optional.of(root), dialog, options.timeout())) {
            DocumentEditor editor = route.editor(old);
            if (SettingsSet.same(editor.object(), old)) {
                dialog.say("Signing `settingsPath: " + RepoPath.SETTINGS + "` into " + editor.file()
                        + ". Open changes are then planned again.");
                editor.revise(next, editor.key(options.key(), user.environment()));
            } else if (!SettingsSet.same(editor.object(), next)) {
                throw Dialog.wrong(
                        editor.file() + " differs from the version in force; install or revert its edits first");
            }
            boolean delivered = route.deliver("", List.of(editor));
            if (delivered) {
                ledger.await(List.of(next), options.timeout());
            }
            return delivered;
        }
    }
}
