package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.stateimport.ImportBatch;
import dev.holdpoint.cli.stateimport.StateImport;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.change.ChangeIds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Imports the states of stacks that now enforce, and then compares each with its old backend. */
record StateMove(List<MovingStack> stacks, Workplace user, UserTerminal terminal) {
    /** Returns the exit code. It pulls anew, because the pipeline may have finished a run while the user was asked. */
    int run() {
        Map<String, BackendState> pulled = new HashMap<>();
        Map<String, InfrastructureChange> imports = new TreeMap<>();
        for (MovingStack stack : stacks) {
            pulled.put(stack.name(), user.pull(stack.backend()));
            openImport(stack, pulled.get(stack.name())).ifPresent(it -> imports.put(stack.name(), it));
        }
        if (!imports.isEmpty()) {
            return awaitApproval(imports);
        }
        List<MovingStack> diverged = stacks.stream()
                .filter(it -> imported(it)
                        .filter(pulled.get(it.name())::wasWrittenSince)
                        .isPresent())
                .toList();
        return diverged.isEmpty() ? finished(pulled) : diverged(diverged, pulled);
    }

    /** Empty once the state is stored, and if there is none to import. */
    private Optional<InfrastructureChange> openImport(MovingStack stack, BackendState pulled) {
        ClusterStack cluster = stack.cluster();
        if (cluster.stored().isPresent()) {
            return Optional.empty();
        }
        CutoverImport imports = new CutoverImport(cluster, terminal);
        if (pulled.importable().isEmpty() && cluster.stack().getSpec().existingState != null) {
            imports.withdraw();
            throw UserError.badInput(
                    "the backend " + stack.address()
                            + " had resources when the cutover began, and has none now. Restore its state."
                            + " If the resources were destroyed, remove existingState from the stack with `holdpoint settings edit`.");
        }
        return pulled.importable().flatMap(imports::advance);
    }

    private int awaitApproval(Map<String, InfrastructureChange> imports) {
        ClusterStack cluster = stacks.getFirst().cluster();
        NextStep next = new NextStep(terminal);
        List<MovingStack> waiting =
                stacks.stream().filter(it -> imports.containsKey(it.name())).toList();
        String advice =
                "Before anyone approves, make the old backend read-only, because a later write is not imported.";
        if (stacks.size() > 1) {
            ImportBatch.Outcome outcome = new ImportBatch(
                            cluster.client(),
                            terminal,
                            new ImportBatch.Request(
                                    Namespaces.AGENTS, "", user.checkout(), user.clusterFlags(), cluster.limit()))
                    .review(imports);
            readOnly(waiting, advice);
            return next.say(
                    outcome.exit() == Exit.DONE ? Exit.HUMANS : outcome.exit(),
                    outcome.left().isEmpty()
                            ? "when the imports are approved, run"
                            : "these imports cannot be approved yet: " + String.join(", ", outcome.left())
                                    + ". Do what their lines above say, then run",
                    user.again());
        }
        InfrastructureChange opened = imports.get(cluster.name());
        StateImport.follow(
                cluster.states(), opened, cluster.repository().getSpec().forge != null, cluster.limit(), terminal);
        if (cluster.stored().isPresent()) {
            return run();
        }
        readOnly(waiting, advice);
        return ChangeState.phase(cluster.states()
                                .change(Namespaces.AGENTS, opened.getMetadata().getName())
                                .orElse(opened))
                        == Phase.AwaitingApproval
                ? next.say(
                        Exit.HUMANS,
                        "when the import is approved, run",
                        "holdpoint wait " + ChangeIds.of(opened) + user.clusterFlags(),
                        user.again())
                : next.say(Exit.HUMANS, "when the import can be planned, run", user.again());
    }

    /** The ledger's entry follows the stored state by a moment. */
    private static Optional<StateMark> imported(MovingStack stack) {
        return stack.history().handedOver().or(() -> stack.cluster().stored().map(StateMark::of));
    }

    private int finished(Map<String, BackendState> pulled) {
        for (MovingStack stack : stacks) {
            terminal.say("The cutover of " + stack.name() + " is complete: Holdpoint applies its changes.");
            terminal.say(pulled.get(stack.name())
                    .importable()
                    .map(it -> "The old backend was not written since the import; it has " + StateMark.of(it) + ".")
                    .orElse("The old backend has no resources."));
        }
        readOnly(stacks, "Unless you have done so, make the old backend read-only.");
        terminal.say(
                "Next: open a pull request, and let Holdpoint merge it. `holdpoint doctor` lists what is left to do before production.");
        return Exit.DONE;
    }

    private int diverged(List<MovingStack> diverged, Map<String, BackendState> pulled) {
        for (MovingStack stack : diverged) {
            BackendState now = pulled.get(stack.name());
            terminal.say("The old backend was written after the import. Holdpoint began with "
                    + imported(stack).orElseThrow() + ", and " + stack.address() + " now has "
                    + now.mark().orElseThrow()
                    + (now.importable().isEmpty() ? ", without any resource." : "."));
            terminal.say("The state of " + stack.name() + " in Holdpoint lacks what was applied there.");
        }
        readOnly(diverged, "Find what still applies there and stop it. Then make the old backend read-only.");
        terminal.say((diverged.stream()
                                .allMatch(
                                        it -> pulled.get(it.name()).importable().isEmpty())
                        ? "Next: find out whether the resources were destroyed. Holdpoint's next plan creates those that are gone"
                        : "Next: add an `import` block for each resource that was created there, in your next change. Its plan must create none of them")
                + " (docs/install/cutover.md#if-the-old-backend-was-written).");
        return Exit.REFUSED;
    }

    private void readOnly(List<MovingStack> some, String heading) {
        terminal.say("");
        terminal.say(heading);
        ReadOnlyAdvice.of(some.stream().map(MovingStack::backend).toList()).forEach(line -> terminal.say("  " + line));
        terminal.say("");
    }
}
