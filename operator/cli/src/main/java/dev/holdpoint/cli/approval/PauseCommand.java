package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.InterventionRequest.Action;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.ledger.BackendHistory;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.TakeIns;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.settings.RecordedStack;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pause} and {@code resume}: sign the request, and wait until the ledger has it. */
@Command(
        description = {
            "After `pause`, no further apply starts until somebody runs `resume`. A running apply, plans and approvals go on. Anyone who may"
                    + " approve the stack can sign either. Needs a clone, but no cluster.",
            "On a stack that is not paused, `resume STACK` ends the wait for the pull request that a take-in named. At a terminal, it asks first.",
            "After the lock of the stack's backend was removed, `resume STACK` lets Holdpoint take it again.",
            "Exit 0 when the ledger has the request; 2 for bad input; 3 when you decline; 4 when you may not ask; 5 when it is not recorded yet; 6 when the"
                    + " remote does not let you push."
        })
public final class PauseCommand extends CliCommand {
    private final Action action;

    @Parameters(paramLabel = "STACK", arity = "0..1", description = "default: all stacks of this clone's repository")
    private String stack = InterventionRequest.ALL_STACKS;

    @Option(names = "--yes", description = "do not ask before a resume ends the wait for a take-in's pull request")
    private boolean yes;

    @Mixin
    private InterventionOptions options = new InterventionOptions();

    /** @param pause otherwise it resumes */
    public PauseCommand(UserSession user, boolean pause) {
        super(user);
        this.action = pause ? Action.PAUSE : Action.RESUME;
    }

    @Override
    protected int run() {
        String reason = options.reason();
        TagSigner signer = options.signing.signer(user);
        History before = signer.remote().ledger();
        List<String> known = RecordedStack.besides("", before.proven()).stream()
                .map(RecordedStack::name)
                .sorted()
                .toList();
        List<String> stacks = isAll() ? known : List.of(stack);
        if (!known.containsAll(stacks)) {
            throw UserError.badInput("this repository has no stack " + stack + "; it has "
                    + Excerpt.marked(String.join(", ", known), 1000));
        }
        Map<String, Set<Long>> awaited = awaited(before, stacks);
        boolean lostBackend = new BackendHistory(before.proven()).isLost(stack);
        if (action == Action.RESUME
                && !lostBackend
                && (isAll() || awaited.isEmpty())
                && stacks.stream()
                        .allMatch(it -> new Interventions(before).pause(it).isEmpty())) {
            terminal.say((isAll() ? "No stack is paused." : "The stack " + stack + " is not paused."));
            sayAwaited(awaited, before);
            return Exit.DONE;
        }
        if (!confirmsEndOfWait(before)) {
            terminal.say("Nothing was signed. " + stack + " still waits.");
            return Exit.HUMANS;
        }
        InterventionRequest request = new InterventionRequest(action, stack, before.head(), reason);
        String ref = InterventionOptions.publish(
                signer, before, request, stack, signer.emptyCommit("Pause or resume applies"));
        History after = options.await(
                        signer.remote(),
                        ledger -> Optional.of(ledger).filter(it -> !new Interventions(it).isCurrent(request)))
                .orElseThrow(() -> options.unconfirmed(
                        action == Action.PAUSE ? "applies may still start" : "applies are still paused"));
        signer.remove(ref);
        Intervention entry = after.pauses().stream()
                .filter(it -> it.request().equals(Optional.of(request)))
                .findFirst()
                .orElseThrow(() -> UserError.unavailable(
                        "somebody paused or resumed applies at the same moment; run the command again"));
        terminal.say(entry.words() + ".");
        if (action == Action.RESUME && lostBackend) {
            terminal.say("Holdpoint takes the backend's lock again once it is free. If the state was written outside"
                    + " Holdpoint, the stack stays held until a take-in.");
        }
        if (action == Action.PAUSE) {
            running(after, stacks)
                    .forEach(change -> terminal.say(
                            "The apply of " + change + " has started already. To interrupt it, run: holdpoint stop "
                                    + change + options.signing.flags()));
            terminal.say("Plans and approvals go on. To continue, run: " + CommandText.resume(stack)
                    + options.signing.flags());
        } else {
            sayAwaited(awaited, after);
        }
        return Exit.DONE;
    }

    /** A resume that was printed for a pause or a lost lock may be pasted after that has ended. A script is only warned. */
    private boolean confirmsEndOfWait(History ledger) {
        if (action != Action.RESUME || isAll()) {
            return true;
        }
        Set<Long> numbers = new TakeIns(ledger).awaited(stack);
        Fact resume = new Intervention(
                action,
                "you",
                stack,
                Optional.empty(),
                new Intervention.Evidence.Tag(new SignedTag("refs/tags/unsigned", new byte[0])));
        if (numbers.isEmpty()
                || !new TakeIns(Chain.expecting(ledger, user.clock().instant(), List.of(resume)))
                        .awaited(stack)
                        .isEmpty()) {
            return true;
        }
        terminal.say(
                "Warning: after its take-in, " + stack + " waits for " + pullRequests(numbers)
                        + ". This resume ends that wait, and the next apply may then undo the edits that were applied outside Holdpoint.");
        return !terminal.isInteractive()
                || yes
                || terminal.prompt("End the wait? [y/N] ")
                        .filter(it -> it.strip().matches("(?i)y|yes"))
                        .isPresent();
    }

    private static String pullRequests(Set<Long> numbers) {
        return numbers.stream().map(it -> "pull request " + it).collect(Collectors.joining(" and "));
    }

    /** The stacks whose applies wait for the pull request of a take-in. */
    private static Map<String, Set<Long>> awaited(History ledger, List<String> stacks) {
        Map<String, Set<Long>> awaited = new TreeMap<>();
        stacks.forEach(it -> awaited.put(it, new TakeIns(ledger).awaited(it)));
        awaited.values().removeIf(Set::isEmpty);
        return awaited;
    }

    /** Only a resume that names the stack, and ends nothing else, ends that wait. */
    private void sayAwaited(Map<String, Set<Long>> awaited, History now) {
        awaited.forEach((name, numbers) -> {
            String pulls = pullRequests(numbers);
            terminal.say(
                    !new TakeIns(now).awaited(name).isEmpty()
                            ? "After its take-in, " + name + " still waits for " + pulls + ". To end that wait, run: "
                                    + CommandText.resume(name) + options.signing.flags()
                            : name + " no longer waits for " + pulls
                                    + ", so the next apply may undo the edits that were applied outside Holdpoint.");
        });
    }

    private boolean isAll() {
        return stack.equals(InterventionRequest.ALL_STACKS);
    }

    private static Stream<String> running(History ledger, List<String> stacks) {
        return ledger.proven().stream()
                .flatMap(entry -> entry.fact() instanceof PodIntended intent
                                && stacks.contains(intent.place().stack())
                        ? ledger.approval(intent.place()).stream()
                        : Stream.empty())
                .map(order -> order.template().subject())
                .filter(change -> !ledger.ended(change.uid()))
                .map(change -> change.id().toString());
    }
}
