package dev.holdpoint.cli.admin;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.PullRequestName;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.clone.ChangeResolver;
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
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code settings approve}: compares a pull request with the verified ledger, and signs what it has shown. */
@Command(
        name = "approve",
        description = {
            "Shows what a pull request changes in the settings in force, asks, signs, and pushes the signature. Run it in a clone; it needs no cluster.",
            RouteOptions.EXIT
        })
public final class SettingsApproveCommand extends CliCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "PULL",
            description = "its number or URL (default: the settings that are merged and not in force)")
    private String given;

    @Mixin
    private RouteOptions options = new RouteOptions();

    public SettingsApproveCommand() {}

    public SettingsApproveCommand(UserSession user) {
        super(user);
    }

    @Override
    protected int run() {
        Optional<PullRequestName> pull = Optional.ofNullable(given)
                .map(it -> PullRequestName.parse(it)
                        .orElseThrow(
                                () -> UserError.badInputLine(it + " is not a pull request; give its number or URL")));
        LedgerSettings ledger = options.ledger(terminal, Optional.empty());
        return pull.map(it -> ofPullRequest(it, ledger)).orElseGet(() -> ofBase(ledger)) ? Exit.DONE : Exit.HUMANS;
    }

    private boolean ofPullRequest(PullRequestName pull, LedgerSettings ledger) {
        pull.repository().ifPresent(ChangeResolver.of(ledger.remote(), terminal)::demandSame);
        SettingsBranches remote = new SettingsBranches(ledger);
        String head = remote.fetch(pull.number());
        String base = ledger.base();
        String start =
                ledger.remote().git().attempt("merge-base", base, head).output().strip();
        if (start.isEmpty()) {
            throw UserError.badInputLine(
                    pull
                            + " shares no history with the base branch here; if this clone is shallow, run git fetch --unshallow");
        }
        SettingsFiles fork = ledger.files(start);
        SettingsProposal proposal =
                PullRequestRoute.valid(SettingsProposal.between(ledger.inForce(), fork, ledger.files(head)));
        if (start.equals(head)) {
            terminal.say("Pull request " + pull.number() + " is merged.");
            return ofBase(ledger);
        }
        if (proposal.edits().isEmpty()) {
            terminal.say("Pull request " + pull.number()
                    + " has no settings that differ from those in force. Nothing was signed.");
            return true;
        }
        List<String> branches = remote.branches(head);
        if (branches.size() != 1 && !proposal.missing().isEmpty()) {
            throw UserError.unavailable(Sentences.visible(
                    branches.isEmpty()
                            ? pull
                                    + " has no branch here to take a signature. If somebody has just pushed, try again. If it is merged, leave out the number. If it is closed or from a fork, open it from a branch of this repository"
                            : "several branches have the head of " + pull + "; delete all but its own: "
                                    + String.join(", ", branches)));
        }
        if (branches.isEmpty()
                && proposal.edits().stream().map(SettingsEdit::after).anyMatch(ledger.files(ledger.base())::isBehind)
                && remote.fetch(pull.number()).equals(head)) {
            terminal.say(
                    "No signature is missing, but this pull request is closed or from a fork, so a person must merge it.");
            return false;
        }
        PullRequestRoute route = new PullRequestRoute(ledger, terminal, options.timeout(), head);
        return route.follow(
                route.sign(proposal, options.key())
                        ? SettingsProposal.between(ledger.inForce(), fork, route.push(branches.getFirst()))
                        : proposal,
                pull.number());
    }

    private boolean ofBase(LedgerSettings ledger) {
        String base = ledger.base();
        SettingsProposal merged = SettingsProposal.merged(ledger.inForce(), ledger.files(base));
        if (merged.edits().isEmpty()) {
            PullRequestRoute.valid(merged);
            terminal.say("All merged settings are in force.");
            return true;
        }
        merged.problems().forEach(problem -> terminal.say("Warning: " + problem));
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
        PullRequestRoute route = new PullRequestRoute(ledger, terminal, options.timeout(), base);
        if (route.isUnderWay(title)) {
            return false;
        }
        if (route.sign(proposal, options.key())) {
            return route.open(title);
        }
        terminal.say("This is merged, and not in force yet"
                + proposal.missing().stream().map(it -> "; " + it).collect(Collectors.joining()) + ".");
        return false;
    }
}
