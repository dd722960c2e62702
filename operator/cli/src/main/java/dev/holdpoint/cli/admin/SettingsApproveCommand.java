package dev.holdpoint.cli.admin;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.PullRequestName;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.cli.route.Dialog;
import dev.holdpoint.cli.route.LedgerSettings;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.cli.route.RouteOptions;
import dev.holdpoint.cli.route.SettingsBranches;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.proposal.SettingsEdit;
import dev.holdpoint.settings.proposal.SettingsFiles;
import dev.holdpoint.settings.proposal.SettingsProposal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code settings approve}: compares a pull request with the verified ledger, and signs what it has shown. */
@Command(
        name = "approve",
        mixinStandardHelpOptions = true,
        description = {
            "Shows what a pull request changes in the settings in force, asks, signs, and pushes the signature. Run it in a clone; it needs no cluster.",
            RouteOptions.EXIT
        })
public final class SettingsApproveCommand implements Callable<Integer> {
    private final UserSession user;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "PULL",
            description = "its number or URL (default: the settings that are merged and not in force)")
    private String given;

    @Mixin
    private RouteOptions options = new RouteOptions();

    public SettingsApproveCommand() {
        this(UserSession.ofProcess());
    }

    public SettingsApproveCommand(UserSession user) {
        this.user = user;
    }

    @Override
    public Integer call() {
        Dialog dialog = new Dialog(spec, user);
        return UserError.reported(spec, () -> {
            Optional<PullRequestName> pull = Optional.ofNullable(given)
                    .map(it -> PullRequestName.parse(it)
                            .orElseThrow(() -> Dialog.wrong(it + " is not a pull request; give its number or URL")));
            LedgerSettings ledger = options.ledger(dialog, Optional.empty());
            return pull.map(it -> ofPullRequest(it, ledger, dialog)).orElseGet(() -> ofBase(ledger, dialog))
                    ? Exit.DONE
                    : Exit.HUMANS;
        });
    }

    private boolean ofPullRequest(PullRequestName pull, LedgerSettings ledger, Dialog dialog) {
        pull.repository().ifPresent(ChangeResolver.of(ledger.remote(), spec)::demandSame);
        SettingsBranches remote = new SettingsBranches(ledger);
        String head = remote.fetch(pull.number());
        String base = ledger.base();
        String start =
                ledger.remote().git().attempt("merge-base", base, head).output().strip();
        if (start.isEmpty()) {
            throw Dialog.wrong(
                    pull
                            + " shares no history with the base branch here; if this clone is shallow, run git fetch --unshallow");
        }
        SettingsFiles fork = ledger.files(start);
        SettingsProposal proposal =
                PullRequestRoute.valid(SettingsProposal.between(ledger.inForce(), fork, ledger.files(head)));
        if (start.equals(head)) {
            dialog.say("Pull request " + pull.number() + " is merged.");
            return ofBase(ledger, dialog);
        }
        if (proposal.edits().isEmpty()) {
            dialog.say("Pull request " + pull.number()
                    + " has no settings that differ from those in force. Nothing was signed.");
            return true;
        }
        List<String> branches = remote.branches(head);
        if (branches.size() != 1 && !proposal.missing().isEmpty()) {
            throw new UserError(
                    Exit.UNAVAILABLE,
                    Sentences.visible(
                            branches.isEmpty()
                                    ? pull
                                            + " has no branch here to take a signature. If somebody has just pushed, try again. If it is merged, leave out the number. If it is closed or from a fork, open it from a branch of this repository"
                                    : "several branches have the head of " + pull + "; delete all but its own: "
                                            + String.join(", ", branches)));
        }
        try (PullRequestRoute route = new PullRequestRoute(ledger, dialog, options.timeout(), head)) {
            return route.follow(
                    route.sign(proposal, options.key())
                            ? SettingsProposal.between(ledger.inForce(), fork, route.push(branches.getFirst()))
                            : proposal,
                    pull.number());
        }
    }

    private boolean ofBase(LedgerSettings ledger, Dialog dialog) {
        String base = ledger.base();
        SettingsProposal merged = SettingsProposal.merged(ledger.inForce(), ledger.files(base));
        if (merged.edits().isEmpty()) {
            PullRequestRoute.valid(merged);
            dialog.say("All merged settings are in force.");
            return true;
        }
        merged.problems().forEach(problem -> dialog.say("Warning: " + problem));
        // The roster, and edits that wait, are signed apart from others.
        SettingsEdit first = merged.edits().stream()
                .filter(it -> it.missing().isPresent())
                .findFirst()
                .orElse(merged.edits().getFirst());
        boolean roster = first.after() instanceof ApproverRoster;
        SettingsProposal proposal = new SettingsProposal(
                merged.inForce(),
                roster
                        ? List.of(first)
                        : merged.edits().stream()
                                .filter(it -> merged.waits(it) == merged.waits(first))
                                .toList(),
                List.of());
        String title = "Sign the merged settings";
        try (PullRequestRoute route = new PullRequestRoute(ledger, dialog, options.timeout(), base)) {
            if (route.isUnderWay(title)) {
                return false;
            }
            if (route.sign(proposal, options.key())) {
                return route.open(title);
            }
            dialog.say("This is merged, and not in force yet"
                    + proposal.missing().stream().map(it -> "; " + it).collect(Collectors.joining()) + ".");
            return false;
        }
    }
}
