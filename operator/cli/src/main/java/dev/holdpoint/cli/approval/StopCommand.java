package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.InterventionRequest.Action;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.review.text.ObstacleText;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stop}: signs the request to interrupt an apply, or to kill its engine, and waits for the apply's end. */
@Command(
        description = {
            "Interrupts a change's apply, as one Ctrl-C does: the engine starts nothing new and stores the state, and the lock is freed."
                    + " Anyone who may approve the stack can sign this, also the change's author. Needs a clone, but no cluster.",
            "Exit 0 when the apply has ended; 2 for bad input; 4 when you may not stop it, or nothing is being applied; 5 when it has not"
                    + " ended yet; 6 when the remote does not let you push."
        })
public final class StopCommand extends CliCommand {
    @Parameters(paramLabel = "CHANGE", description = ChangeResolver.CHANGE)
    private String change;

    @Option(
            names = "--kill",
            description =
                    "kill an engine that was interrupted and does not exit; this can leave resources outside the state")
    private boolean kill;

    @Option(names = "--yes", description = "with --kill: do not ask")
    private boolean yes;

    @Mixin
    private InterventionOptions options = new InterventionOptions();

    public StopCommand(UserSession user) {
        super(user);
    }

    private record Apply(ChangeId name, PlanApproved order) {
        String uid() {
            return order.template().subject().uid();
        }

        List<Intervention> stops(History ledger) {
            return new Interventions(ledger).stops(uid(), order.template().round());
        }

        Optional<ChangeEnded> end(History ledger) {
            return ledger.proven().stream()
                    .map(Proven::fact)
                    .filter(ChangeEnded.class::isInstance)
                    .map(ChangeEnded.class::cast)
                    .filter(end -> end.subject().uid().equals(uid()))
                    .findFirst();
        }
    }

    @Override
    protected int run() {
        String reason = options.reason();
        TagSigner signer = options.signing.signer(user);
        List<ChangeId> names = ChangeResolver.of(signer.remote(), terminal).all(change);
        History ledger = signer.remote().ledger();
        List<Apply> applies = names.stream()
                .flatMap(name -> apply(name, ledger).stream())
                .filter(apply -> isCurrent(signer.remote(), apply))
                .toList();
        if (applies.isEmpty()) {
            throw UserError.refused(change + " has no apply that is queued or running; see `holdpoint why "
                    + ShellWord.of(change) + "`. To keep a plan from being applied, use `holdpoint reject`");
        }
        if (kill) {
            confirmKill(applies, ledger);
        }
        for (Apply apply : applies) {
            if (apply.stops(ledger).size() < (kill ? 2 : 1)) {
                InterventionOptions.publish(
                        signer,
                        ledger,
                        InterventionRequest.toStop(apply.order().template(), kill, reason),
                        apply.order().place().stack(),
                        apply.order().previewCommit());
            }
        }
        return applies.stream()
                .mapToInt(apply -> follow(signer.remote(), apply))
                .max()
                .orElseThrow();
    }

    /** The newest order of the change with this name, unless that change has ended. */
    private static Optional<Apply> apply(ChangeId name, History ledger) {
        return ledger.proven().reversed().stream()
                .map(Proven::fact)
                .filter(PlanApproved.class::isInstance)
                .map(PlanApproved.class::cast)
                .filter(order -> name.equals(order.template().subject().id()))
                .findFirst()
                .map(order -> new Apply(name, order))
                .filter(apply -> !ledger.ended(apply.uid()));
    }

    /** An order that waited behind another apply is void once its change is planned again. */
    private static boolean isCurrent(ChangeRemote remote, Apply apply) {
        return remote.fetch(apply.name()).equals(apply.order().previewCommit());
    }

    private void confirmKill(List<Apply> applies, History ledger) {
        if (applies.stream().anyMatch(apply -> apply.stops(ledger).isEmpty())) {
            throw UserError.refused("the engine was not interrupted yet. First run: holdpoint stop "
                    + ShellWord.of(change) + options.signing.flags());
        }
        terminal.say(ObstacleText.KILL_WARNING);
        if (!yes && !terminal.confirms("Kill the engine?")) {
            throw UserError.refused("nothing was pushed. To kill the engine without this question, add --yes");
        }
    }

    private int follow(ChangeRemote remote, Apply apply) {
        Action wanted = kill ? Action.KILL : Action.STOP;
        History recorded = options.await(
                        remote,
                        ledger -> Optional.of(ledger)
                                .filter(it -> it.ended(apply.uid())
                                        || apply.stops(it).stream().anyMatch(stop -> stop.action() == wanted)))
                .orElseThrow(() -> options.unconfirmed("the apply of " + apply.name() + " may still be running"));
        if (!recorded.ended(apply.uid())) {
            terminal.say(apply.name() + ": " + apply.stops(recorded).getLast().words() + ". Waiting for its end.");
        }
        Optional<ChangeEnded> end = options.await(remote, apply::end);
        end.ifPresentOrElse(
                it -> terminal.say(apply.name() + " ended as " + it.end().phase() + ": " + it.message()), () -> {
                    terminal.say("The apply has not ended yet. `holdpoint logs " + apply.name()
                            + " -f` shows what it is doing.");
                    if (!kill) {
                        terminal.say("To kill the engine, run: "
                                + CommandText.kill(apply.name().toString()) + options.signing.flags());
                    }
                });
        return end.isPresent() ? Exit.DONE : Exit.UNAVAILABLE;
    }
}
