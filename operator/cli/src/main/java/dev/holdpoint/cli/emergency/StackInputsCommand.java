package dev.holdpoint.cli.emergency;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.PullRequestName;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.CloneOptions;
import dev.holdpoint.cli.clone.LastApply;
import dev.holdpoint.cli.ledger.LedgerOptions;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.OutsideWrites;
import dev.holdpoint.core.verdict.input.OutsideWrite;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.proposal.SettingsSet;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stack inputs}: the commit, the variables and the login for a run outside Holdpoint, from the verified ledger. */
@Command(
        name = "inputs",
        description = {
            "Prints the commands that plan a stack outside Holdpoint: with the commit that was last applied, the edits of emergencies"
                    + " since, the signed variables and backend, and the emergency role of each AWS account."
                    + " It runs none of them, and needs a clone but no cluster.",
            "Exit 0; 2 for bad input; 5 when the ledger cannot be fetched."
        })
public final class StackInputsCommand extends CliCommand {
    /** Marks the commit below on-call's edits, so that they can be moved to the base branch later. */
    private static final String START = "refs/emergency-start";

    @Parameters(paramLabel = "STACK", description = "name of the stack")
    private String name;

    @Option(
            names = "--pull-request",
            paramLabel = "NUMBER|URL",
            description =
                    "also add the edits of this pull request, from an emergency whose take-in does not name it yet")
    private List<String> pullRequests = new ArrayList<>();

    @Option(names = "--own-login", description = "apply with the shell's AWS login, and assume no emergency role")
    private boolean ownLogin;

    @Mixin
    private SignInOptions signIn = new SignInOptions();

    @Mixin
    private CloneOptions clone = new CloneOptions();

    @Mixin
    private LedgerOptions ledger = new LedgerOptions();

    private final List<String> notes = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();

    @Override
    protected int run() {
        signIn.check();
        List<Long> given = pullRequests.stream().map(StackInputsCommand::number).toList();
        if (ledger.isOffline()) {
            notes.add("As of the last fetch of this clone. Holdpoint may have applied a later commit.");
        } else {
            clone.fetchLedger("If the forge is down, add --offline.");
        }
        History history = clone.ledger(ledger.pin());
        SettingsSet settings = SettingsSet.of(history);
        SignedStack stack = SignedStack.named(settings, name);
        LastApply last = LastApply.of(history, name);
        Optional<String> commit = last.commit().filter(any -> !last.handedBack());
        checkOut(commit, last);
        List<OutsideWrite> writes = OutsideWrites.of(history, name, last.since());
        writes.forEach(it -> notes.add(warning(it)));
        Set<Long> numbers = new LinkedHashSet<>();
        writes.stream()
                .filter(it -> it.status() == OutsideWrite.Status.TAKEN_IN)
                .forEach(it -> it.pullRequest().ifPresent(numbers::add));
        numbers.addAll(given);
        numbers.forEach(it -> addEdits(it, settings.repository().getSpec().baseBranch, commit));
        if (!writes.isEmpty()) {
            notes.add("Stop if the plan would undo what was applied outside Holdpoint.");
        }
        PlanCommands engine = new PlanCommands(stack, signInCommand(stack));
        notes.addAll(engine.notes());
        commands.addAll(engine.commands());
        // An interactive zsh runs comments as commands, so they must not contain its syntax.
        notes.forEach(it -> terminal.say("# " + Sentences.visible(it).replaceAll("[^\\w .,:/@=+-]", "")));
        // One command, so that a pasted block stops at a failure, and no question is answered with its next line.
        terminal.print(String.join(" &&\n", commands) + "\n");
        return Exit.DONE;
    }

    private static long number(String given) {
        return PullRequestName.parse(given)
                .orElseThrow(() -> UserError.badInputLine(
                        "--pull-request takes the number or the URL of a pull request, such as 12, and not '" + given
                                + "'"))
                .number();
    }

    private void checkOut(Optional<String> commit, LastApply last) {
        last.unfinished()
                .ifPresent(it -> notes.add("Warning: a later apply, of " + it.namespace() + "/" + it.name()
                        + " at commit " + it.changeCommit()
                        + ", failed, was partial or may still run. The plan would undo what it did."));
        if (commit.isEmpty()) {
            notes.add("Holdpoint knows no applied commit. Check out the one that your pipeline applied last.");
        } else if (!clone.obtain(commit.orElseThrow(), ledger.isOffline())) {
            notes.add("Warning: this clone lacks the applied commit. Fetch it from the clone of a colleague."
                    + " Any other commit may undo that apply.");
        }
        commands.add("cd \"$(git " + (clone.isGiven() ? "-C " + ShellWord.of(clone.folder()) + " " : "")
                + "rev-parse --show-toplevel)\"");
        commit.ifPresent(it -> commands.add("git switch --detach " + it));
        commands.add("git update-ref " + START + " HEAD");
    }

    private String warning(OutsideWrite write) {
        String takeIn = write.change().orElse("") + " of " + write.time();
        String add = "run this command again with --pull-request and the number of";
        return switch (write.status()) {
            case PENDING ->
                "Warning: the state was written outside Holdpoint, as noticed at " + write.time()
                        + ", and is not taken in yet. Ask who applied, and " + add + " their pull request.";
            case TAKEN_IN ->
                "Warning: the stack was applied outside Holdpoint since that commit. The take-in " + takeIn
                        + write.pullRequest()
                                .map(number -> " names pull request " + number + ".")
                                .orElse(" names no pull request. Add its edits with git cherry-pick, or " + add
                                        + " a pull request that has them.");
            case DISCARDED ->
                "Warning: " + takeIn
                        + " discarded a state from outside Holdpoint. What was applied there may still exist.";
        };
    }

    private void addEdits(long number, String baseBranch, Optional<String> applied) {
        clone.remote(user)
                .flatMap(remote -> PullRequestEdits.find(remote, baseBranch, number, applied, ledger.isOffline()))
                .ifPresentOrElse(
                        edits -> {
                            notes.add("These commands add the edits of pull request " + number
                                    + " as it is now, and run them with your login. Read them first with git diff "
                                    + edits.fork() + " " + edits.head());
                            commands.add(edits.command());
                        },
                        () -> notes.add("Warning: pull request " + number
                                + " cannot be fetched, so these commands lack its edits."
                                + " Add them with git cherry-pick before you apply."));
    }

    private Optional<String> signInCommand(SignedStack stack) {
        String flags = signIn.flags()
                + clone.remoteFlag()
                + ledger.pin().map(it -> " --root " + it.hex()).orElse("");
        return ownLogin || EmergencyProfile.of(stack).isEmpty()
                ? Optional.empty()
                : Optional.of("holdpoint stack sign-in " + name + " --offline" + flags);
    }
}
