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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Imports the states of stacks that now enforce, and then compares each with its old backend. */
record StateMove(List<MovingStack> stacks, Workplace user, UserTerminal terminal) {
    /** Returns the exit code. It pulls anew, because the pipeline may have finished a run while the user was asked. */
    int run() {
        List<MovingStack> unimported =
                stacks.stream().filter(it -> it.cluster().stored().isEmpty()).toList();
        WriteBackStart.among(unimported, user, terminal).requireAttestorAccess();
        // The attestor compares a backend that it writes to, and the bucket policy may deny the user that read.
        List<MovingStack> frozen =
                stacks.stream().filter(it -> !it.writesBack()).toList();
        Map<String, BackendState> pulled = new HashMap<>();
        Map<String, InfrastructureChange> imports = new TreeMap<>();
        for (MovingStack stack : stacks) {
            if (frozen.contains(stack) || unimported.contains(stack)) {
                pulled.put(stack.name(), user.pull(stack.backend()));
                openImport(stack, pulled.get(stack.name())).ifPresent(it -> imports.put(stack.name(), it));
            }
        }
        if (!imports.isEmpty()) {
            return awaitApproval(imports);
        }
        List<MovingStack> diverged = frozen.stream()
                .filter(it -> imported(it)
                        .filter(pulled.get(it.name())::wasWrittenSince)
                        .isPresent())
                .toList();
        if (!diverged.isEmpty()) {
            return diverged(diverged, pulled);
        }
        WriteBackStart writeBack = WriteBackStart.among(stacks, user, terminal);
        int exit = writeBack.finish();
        if (exit == Exit.DONE) {
            writeBack.report();
            finished(frozen, pulled);
        }
        return exit;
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
        return pulled.importable()
                .map(it -> user.logins().objects().inPlaceOf(it, cluster.stack().getSpec()))
                .flatMap(imports::advance);
    }

    private int awaitApproval(Map<String, InfrastructureChange> imports) {
        ImportBatch.Outcome outcome =
                stacks.size() == 1 ? reviewOne(imports.get(stacks.getFirst().name())) : reviewAll(imports);
        if (stacks.stream().allMatch(it -> it.cluster().stored().isPresent())) {
            return run();
        }
        List<MovingStack> waiting =
                stacks.stream().filter(it -> imports.containsKey(it.name())).toList();
        readOnly(
                waiting.stream().filter(it -> !it.writesBack()).toList(),
                "Before anyone approves, make the old backend read-only, because a later write is not imported.");
        NextStep next = new NextStep(terminal);
        if (!outcome.left().isEmpty()) {
            return next.say(
                    outcome.exit() == Exit.DONE ? Exit.HUMANS : outcome.exit(),
                    stacks.size() == 1
                            ? "when the import can be planned, run"
                            : "these imports cannot be approved yet: " + String.join(", ", outcome.left())
                                    + ". Do what their lines above say, then run",
                    user.again());
        }
        List<String> commands = new ArrayList<>();
        if (stacks.size() == 1) {
            commands.add("holdpoint wait "
                    + ChangeIds.of(imports.get(stacks.getFirst().name())) + user.clusterFlags());
        }
        // Until now, the plan of an import may have had to read an upstream from its backend.
        commands.addAll(WriteBackStart.among(stacks, user, terminal).denyToRuns());
        WriteBackStart.among(waiting, user, terminal).askForDenial();
        commands.add(user.again());
        return next.say(
                Exit.HUMANS,
                imports.size() == 1 ? "when the import is approved, run" : "when the imports are approved, run",
                commands.toArray(String[]::new));
    }

    private ImportBatch.Outcome reviewOne(InfrastructureChange opened) {
        ClusterStack cluster = stacks.getFirst().cluster();
        StateImport.follow(
                cluster.states(), opened, cluster.repository().getSpec().forge != null, cluster.limit(), terminal);
        Phase phase = ChangeState.phase(cluster.states()
                .change(Namespaces.AGENTS, opened.getMetadata().getName())
                .orElse(opened));
        return new ImportBatch.Outcome(Exit.DONE, phase == Phase.AwaitingApproval ? Set.of() : Set.of(cluster.name()));
    }

    private ImportBatch.Outcome reviewAll(Map<String, InfrastructureChange> imports) {
        ClusterStack cluster = stacks.getFirst().cluster();
        return new ImportBatch(
                        cluster.client(),
                        terminal,
                        new ImportBatch.Request(
                                Namespaces.AGENTS, "", user.checkout(), user.clusterFlags(), cluster.limit()))
                .review(imports);
    }

    /** The ledger's entry follows the stored state by a moment. */
    private static Optional<StateMark> imported(MovingStack stack) {
        return stack.history().handedOver().or(() -> stack.cluster().stored().map(StateMark::of));
    }

    private void finished(List<MovingStack> frozen, Map<String, BackendState> pulled) {
        for (MovingStack stack : frozen) {
            terminal.say("The cutover of " + stack.name() + " is complete: Holdpoint applies its changes.");
            terminal.say(pulled.get(stack.name())
                    .importable()
                    .map(it -> "The old backend was not written since the import; it has " + StateMark.of(it) + ".")
                    .orElse("The old backend has no resources."));
        }
        readOnly(frozen, "Unless you have done so, make the old backend read-only.");
        List<String> names = stacks.stream().map(MovingStack::name).toList();
        stacks.getFirst().cluster().teamRoles(names).denial(names).forEach(terminal::say);
        terminal.say(
                "Next: open a pull request, and let Holdpoint merge it. `holdpoint doctor` lists what is left to do before production.");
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
        if (some.isEmpty()) {
            return;
        }
        terminal.say("");
        terminal.say(heading);
        ReadOnlyAdvice.of(some.stream().map(MovingStack::backend).toList()).forEach(line -> terminal.say("  " + line));
        terminal.say("");
    }
}
