package dev.holdpoint.cli.install;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.PullRequestName;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.cli.clone.CloneOptions;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.route.LedgerSettings;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import java.util.Optional;

/** Brings a repository's settings folder up to date after an installation. */
final class SettingsInRepository {
    private SettingsInRepository() {}

    /** Leaves a repository alone while all its stacks observe. A failure is only a warning, because the settings are in force. */
    static void propose(
            FolderSettings settings, InstallFolder folder, Sha256 pin, UserTerminal terminal, ProgressLog log) {
        for (ChangeRepository repository : settings.all(ChangeRepository.class)) {
            RepositorySpec spec = repository.getSpec();
            if (spec.settingsPath == null
                    || settings.all(InfrastructureStack.class).stream()
                            .noneMatch(it -> it.getSpec()
                                            .repository
                                            .equals(repository.getMetadata().getName())
                                    && !it.getSpec().observes())) {
                continue;
            }
            String later = moveStep(spec, folder);
            try {
                new CloneOptions()
                        .remote(terminal.user())
                        .filter(it -> ChangeResolver.of(it, terminal)
                                .isCloneOf(PullRequestName.normalized(spec.url.replaceFirst("^\\w+://", ""))))
                        .ifPresentOrElse(
                                remote -> {
                                    PullRequestRoute route = new PullRequestRoute(
                                            new LedgerSettings(remote, terminal, Optional.of(pin)),
                                            terminal,
                                            Duration.ZERO);
                                    log.ok(route.catchUp(folder.settings()));
                                },
                                () -> log.warn(later));
            } catch (UserError | Stalled | Unavailable e) {
                log.warn(e.getMessage() + "; " + later);
            }
        }
    }

    static String moveStep(RepositorySpec spec, InstallFolder folder) {
        return "to update " + spec.settingsPath + ", run this in a clone of " + spec.url + ": holdpoint settings move "
                + ShellWord.of(folder.root().toAbsolutePath().normalize());
    }
}
