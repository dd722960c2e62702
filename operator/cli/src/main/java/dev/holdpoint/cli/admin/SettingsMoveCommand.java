package dev.holdpoint.cli.admin;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.route.InstallerRoute;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code settings move}: signs {@code settingsPath} into the ChangeRepository, applies that, and proposes the files. */
@Command(
        name = "move",
        description = {
            "Moves an installation's settings into its repository, where they change by pull request. Run it in a clone, as an installer who signs settings, and again once the other signers have signed.",
            RouteOptions.EXIT
        })
public final class SettingsMoveCommand extends CliCommand {
    @Parameters(paramLabel = "DIR", description = "the folder that `holdpoint init` wrote")
    private Path root;

    @Mixin
    private RouteOptions options = new RouteOptions();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    public SettingsMoveCommand() {}

    public SettingsMoveCommand(UserSession user) {
        super(user);
    }

    @Override
    protected int run() {
        InstallFolder folder = new InstallFolder(root);
        LedgerSettings ledger =
                options.ledger(terminal, Optional.of(folder.chartValues().rosterPin()));
        if (ledger.repository().settingsPath == null && !optIn(ledger)) {
            terminal.say("When you have their signatures, run this command again.");
            return Exit.HUMANS;
        }
        PullRequestRoute route = new PullRequestRoute(ledger, terminal, options.timeout());
        terminal.say("Done: " + route.catchUp(folder.settings()) + ".");
        if (ledger.inForce().all(InfrastructureStack.class).stream()
                .allMatch(it -> it.getSpec().observes())) {
            terminal.say(
                    "While all stacks observe, Holdpoint merges nothing. Merge the pull requests of settings yourself.");
        }
        return Exit.DONE;
    }

    private boolean optIn(LedgerSettings ledger) {
        ChangeRepository old = ledger.inForce().repository();
        ChangeRepository next = (ChangeRepository) new CanonicalSettings().unsigned(old, old.getSpec().version + 1);
        next.getSpec().settingsPath = RepoPath.SETTINGS;
        try (KubernetesClient client = cluster.client()) {
            SettingsRoute route = new InstallerRoute(client, Optional.of(root), terminal, options.timeout());
            DocumentEditor editor = route.editor(old);
            if (SettingsSet.same(editor.object(), old)) {
                terminal.say("Signing `settingsPath: " + RepoPath.SETTINGS + "` into " + editor.file()
                        + ". Open changes are then planned again.");
                editor.revise(next, editor.key(options.key(), user.environment()));
            } else if (!SettingsSet.same(editor.object(), next)) {
                throw UserError.badInputLine(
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
