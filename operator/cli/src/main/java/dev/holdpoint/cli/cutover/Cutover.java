package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.doctor.DoctorReport;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.route.SettingsRoute;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.cli.stateimport.StateFile;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.review.text.Sentences;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps of a cutover. It keeps no progress of its own, so any run continues where the last one stopped. */
record Cutover(ClusterStack cluster, Workplace user, Waivers waivers, UserTerminal terminal) {
    /** The safeguards that the user has turned off. */
    record Waivers(boolean emptyBackend, boolean checkRun) {}
    /** The user's machine, and their answers. */
    interface Workplace {
        BackendState pull(StateBackend backend);

        SettingsRoute route();

        Optional<InstallFolder> folder();

        UserKey key(DocumentEditor editor);

        boolean confirms(String question);

        /** The engine to name in a printed command. */
        String engine();

        /** The command that continues this cutover. */
        String again();

        String clusterFlags();
    }

    /** Returns the exit code. */
    int run(StackHistory history) {
        InfrastructureStack stack = cluster.stack();
        Optional<StateBackend> backend = StateBackend.of(stack.getSpec()).or(history::backend);
        if (backend.isEmpty()) {
            terminal.say("The stack " + name() + " has never observed, so it needs no cutover.");
            terminal.say("Next: `holdpoint doctor` lists what is left to do before production.");
            return Exit.DONE;
        }
        cluster.awaitInForce();
        int exit = Exit.DONE;
        if (stack.getSpec().observes()) {
            SettingsRoute route = user.route();
            exit = enforce(route, stack, backend.get());
        }
        return exit == Exit.DONE ? moveState(backend.get(), history) : exit;
    }

    /** Checks, and then signs and applies the version that no longer observes. */
    private int enforce(SettingsRoute route, InfrastructureStack stack, StateBackend backend) {
        String title = "Enforce the stack " + name();
        if (route.isUnderWay(title)) {
            return next(Exit.HUMANS, "when it is in force, run", user.again());
        }
        DocumentEditor editor = route.editor(route.current().counterpart(stack).orElse(stack));
        Optional<StateFile> state = user.pull(backend).importable();
        if (state.isEmpty() && !waivers.emptyBackend()) {
            throw UserError.badInput(
                    "the backend " + address(backend) + " has no resources, so the next plan would create everything."
                            + " Check the stack's `observe` and `workspace`. If nothing was ever applied, add --allow-empty.");
        }
        requireImportable(state);
        StackFile file = new StackFile(
                editor, stack, state.map(any -> backend.address()), route.howToEdit(editor), user::folder);
        file.requireNoOtherEdits();
        DoctorReport report = new CutoverChecks(
                        cluster, file, user.engine(), terminal.user().clock().withZone(ZoneOffset.UTC), terminal::say)
                .report(!waivers.checkRun());
        // A failed run is repeated, so the advice waits for the run that passes.
        terminal.print((report.passes() ? report : report.withoutAdvice()).sections());
        terminal.say("");
        if (!report.passes()) {
            terminal.say("The stack " + name() + " still observes.");
            return next(Exit.STALLED, "correct what is marked !!, then run", user.again());
        }
        terminal.say("The backend " + address(backend) + " has "
                + state.map(StateFile::summary).orElse("no resources, so nothing will be imported") + ".");
        if (!user.confirms(
                "From now on only Holdpoint may apply " + name() + ". Is the pipeline that applies it turned off?")) {
            terminal.say("The stack " + name() + " still observes.");
            return next(
                    Exit.HUMANS,
                    "turn that pipeline off and let its last run finish, then run",
                    user.again() + " --yes");
        }
        file.sign(() -> user.key(editor));
        if (!route.deliver(title, List.of(editor))) {
            return next(Exit.HUMANS, "when you have their signatures, run", user.again());
        }

        cluster.awaitInForce();
        terminal.say("The stack " + name() + " now enforces, with version " + file.spec().version + ".");
        return Exit.DONE;
    }

    /** A stack imports only once, so one that went back to observing can return only if the backend has the state that it stores. */
    private void requireImportable(Optional<StateFile> state) {
        cluster.stored()
                .map(StateMark::of)
                .filter(stored -> !state.map(StateMark::of).equals(Optional.of(stored)))
                .ifPresent(stored -> {
                    throw UserError.refused("Holdpoint still stores " + stored + " from when " + name()
                            + " enforced, and the backend now has "
                            + state.map(it -> StateMark.of(it).toString()).orElse("no resources")
                            + ". A stack imports only once: remove this one, add it under another name, and cut that one over"
                            + " (docs/install/cutover.md#a-second-cutover).");
                });
    }

    /** Pulls anew, because the pipeline may have finished a run while the user was asked. */
    private int moveState(StateBackend backend, StackHistory history) {
        BackendState pulled = user.pull(backend);
        Optional<StateFile> state = pulled.importable();
        if (cluster.stored().isEmpty() && state.isPresent()) {
            InfrastructureChange change = new CutoverImport(cluster, terminal).advance(state.get());
            if (cluster.stored().isEmpty()) {
                readOnly(
                        backend,
                        "Before anyone approves, make the old backend read-only, because a later write is not imported.");
                return ChangeState.phase(change) == Phase.AwaitingApproval
                        ? next(
                                Exit.HUMANS,
                                "when the import is approved, run",
                                "holdpoint wait " + ChangeIds.of(change) + user.clusterFlags(),
                                user.again())
                        : next(Exit.HUMANS, "when the import can be planned, run", user.again());
            }
        } else if (cluster.stored().isEmpty() && cluster.stack().getSpec().existingState != null) {
            new CutoverImport(cluster, terminal).withdraw();
            throw UserError.badInput(
                    "the backend " + address(backend)
                            + " had resources when the cutover began, and has none now. Restore its state."
                            + " If the resources were destroyed, remove existingState from the stack with `holdpoint settings edit`.");
        }
        // The ledger's entry follows the stored state by a moment.
        Optional<StateMark> imported =
                history.handedOver().or(() -> cluster.stored().map(StateMark::of));
        return imported.filter(pulled::wasWrittenSince).isPresent()
                ? diverged(backend, imported.orElseThrow(), pulled)
                : finished(backend, state.map(StateMark::of));
    }

    private int finished(StateBackend backend, Optional<StateMark> state) {
        terminal.say("The cutover of " + name() + " is complete: Holdpoint applies its changes.");
        terminal.say(state.map(it -> "The old backend was not written since the import; it has " + it + ".")
                .orElse("The old backend has no resources."));
        readOnly(backend, "Unless you have done so, make the old backend read-only.");
        terminal.say(
                "Next: open a pull request, and let Holdpoint merge it. `holdpoint doctor` lists what is left to do before production.");
        return Exit.DONE;
    }

    private int diverged(StateBackend backend, StateMark imported, BackendState now) {
        terminal.say("The old backend was written after the import. Holdpoint began with " + imported + ", and "
                + address(backend) + " now has " + now.mark().orElseThrow()
                + (now.importable().isEmpty() ? ", without any resource." : "."));
        terminal.say("The state of " + name() + " in Holdpoint lacks what was applied there.");
        readOnly(backend, "Find what still applies there and stop it. Then make the old backend read-only.");
        terminal.say((now.importable().isEmpty()
                        ? "Next: find out whether the resources were destroyed. Holdpoint's next plan creates those that are gone"
                        : "Next: add an `import` block for each resource that was created there, in your next change. Its plan must create none of them")
                + " (docs/install/cutover.md#if-the-old-backend-was-written).");
        return Exit.REFUSED;
    }

    private void readOnly(StateBackend backend, String heading) {
        terminal.say("");
        terminal.say(heading);
        ReadOnlyAdvice.of(backend).forEach(line -> terminal.say("  " + line));
        terminal.say("");
    }

    private int next(int exit, String step, String... commands) {
        terminal.say("Next: " + step + ":");
        Stream.of(commands).forEach(command -> terminal.say("  " + command));
        return exit;
    }

    private String name() {
        return cluster.name();
    }

    private static String address(StateBackend backend) {
        return Sentences.visible(backend.address());
    }
}
