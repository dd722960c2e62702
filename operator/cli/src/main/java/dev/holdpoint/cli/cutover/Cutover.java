package dev.holdpoint.cli.cutover;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.state.StateBackend;
import java.util.ArrayList;
import java.util.List;

/** The steps of a cutover. It keeps no progress of its own, so any run continues where the last one stopped. */
record Cutover(Workplace user, ModeSwitch.Waivers waivers, UserTerminal terminal) {
    /** Returns the exit code. */
    int run(List<ClusterStack> named, History ledger) {
        List<MovingStack> stacks = new ArrayList<>();
        for (ClusterStack stack : named) {
            StackHistory history = StackHistory.of(ledger, stack.name());
            StateBackend.of(stack.stack().getSpec())
                    .or(history::backend)
                    .ifPresentOrElse(
                            backend -> stacks.add(new MovingStack(stack, backend, history)),
                            () -> terminal.say(
                                    "The stack " + stack.name() + " has never observed, so it needs no cutover."));
        }
        if (stacks.isEmpty()) {
            terminal.say("Next: `holdpoint doctor` lists what is left to do before production.");
            return Exit.DONE;
        }
        stacks.forEach(it -> it.cluster().awaitInForce());
        List<MovingStack> observing = stacks.stream()
                .filter(it -> it.cluster().stack().getSpec().observes())
                .toList();
        int exit = observing.isEmpty() ? Exit.DONE : new ModeSwitch(observing, user, waivers, terminal).enforce();
        return exit == Exit.DONE ? new StateMove(stacks, user, terminal).run() : exit;
    }
}
