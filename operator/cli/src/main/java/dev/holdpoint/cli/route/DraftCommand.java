package dev.holdpoint.cli.route;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.proposal.FieldDifference;
import dev.holdpoint.settings.proposal.SettingsProposal;
import dev.holdpoint.settings.proposal.SettingsSet;
import dev.holdpoint.settings.proposal.SignerText;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that drafts an edit of the settings in force, and opens its pull request. */
public abstract class DraftCommand extends CliCommand {
    @Option(names = "--sign", description = "also sign it, if you are a settings signer")
    private boolean sign;

    @Mixin
    private RouteOptions options = new RouteOptions();

    protected DraftCommand() {}

    protected DraftCommand(UserSession user) {
        super(user);
    }

    /** Writes the next versions with {@link PullRequestRoute#editor}, and returns the pull request's title. */
    protected abstract String draft(PullRequestRoute route);

    /** An unsigned copy with the next version, for the command to edit. */
    protected static <T extends HasMetadata> T next(PullRequestRoute route, Class<T> kind, String name) {
        T current = route.named(kind, name);
        return kind.cast(new CanonicalSettings().unsigned(current, SettingsSet.version(current) + 1));
    }

    protected static ApproverRoster nextRoster(PullRequestRoute route) {
        return next(
                route,
                ApproverRoster.class,
                route.current().people().getMetadata().getName());
    }

    @Override
    protected final int run() {
        PullRequestRoute route =
                new PullRequestRoute(options.ledger(terminal, Optional.empty()), terminal, options.timeout());
        String title = draft(route);
        SettingsProposal proposal = route.drafted();

        if (proposal.edits().stream()
                .allMatch(
                        edit -> FieldDifference.of(edit.before(), edit.after()).isEmpty())) {
            terminal.say("This is in force already.");
            return Exit.DONE;
        }
        if (route.isUnderWay(title)) {
            return Exit.HUMANS;
        }
        if (sign || options.key().isPresent()) {
            route.sign(proposal, options.key());
        } else {
            SignerText.ofEdits(proposal).forEach(terminal::say);
        }
        return route.open(title) ? Exit.DONE : Exit.HUMANS;
    }
}
