package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.doctor.DoctorReport;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.TeamRoles;
import dev.holdpoint.cli.route.SettingsRoute;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.stateimport.StateFile;
import dev.holdpoint.cli.stateimport.StateOverlaps;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Checks observing stacks, and then signs and applies their versions that enforce. No stack is signed unless all pass. */
record ModeSwitch(List<MovingStack> stacks, Workplace user, Waivers waivers, UserTerminal terminal) {
    /** The safeguards that the user has turned off. */
    record Waivers(boolean emptyBackend, boolean checkRun) {}

    /** Returns the exit code. */
    int enforce() {
        SettingsRoute route = user.route();
        NextStep next = new NextStep(terminal);
        String title = StackFile.title(
                "Enforce", stacks.stream().map(MovingStack::name).toList());
        if (route.isUnderWay(title)) {
            return next.say(Exit.HUMANS, "when it is in force, run", user.again());
        }
        Map<String, StateFile> states = pull();
        List<StackFile> files = stacks.stream()
                .map(it -> file(route, it, Optional.ofNullable(states.get(it.name()))))
                .toList();
        DoctorReport report = new CutoverChecks(
                        stacks.getFirst().cluster(),
                        files,
                        user,
                        terminal.user().clock().withZone(ZoneOffset.UTC),
                        terminal::say)
                .report(!waivers.checkRun());
        // A failed run is repeated, so the advice waits for the run that passes.
        terminal.print((report.passes() ? report : report.withoutAdvice()).sections());
        terminal.say("");
        if (!report.passes()) {
            terminal.say(MovingStack.subject(stacks, "still observe") + ".");
            return next.say(Exit.STALLED, "correct what is marked !!, then run", user.again());
        }
        stacks.forEach(it -> terminal.say("The backend " + it.address() + " has "
                + Optional.ofNullable(states.get(it.name()))
                        .map(state -> state.resources() + ", at " + StateMark.of(state))
                        .orElse("no resources, so nothing will be imported")
                + "."));
        sayTrust();
        List<String> grants = OuterPolicies.of(stacks.getFirst().cluster(), StackFile.writingBack(files), user)
                .grants();
        if (!grants.isEmpty()) {
            terminal.say("");
            grants.forEach(terminal::say);
            terminal.say("");
        }
        if (!user.confirms("From now on only Holdpoint may apply " + MovingStack.names(stacks)
                + ". Is the pipeline that applies " + (stacks.size() == 1 ? "it" : "them") + " turned off?")) {
            terminal.say(MovingStack.subject(stacks, "still observe") + ".");
            return next.say(
                    Exit.HUMANS,
                    "turn that pipeline off and let its last run finish, then run",
                    user.again() + " --yes");
        }
        List<DocumentEditor> editors = files.stream().map(StackFile::editor).toList();
        StackFile.sign(files, () -> user.key(editors.getFirst()));
        if (!route.deliver(title, editors)) {
            return next.say(Exit.HUMANS, "when you have their signatures, run", user.again());
        }
        stacks.forEach(it -> it.cluster().awaitInForce());
        files.forEach(it ->
                terminal.say("The stack " + it.name() + " now enforces, with version " + it.spec().version + "."));
        return Exit.DONE;
    }

    /** No check can try these roles: only an approved apply gets a token that they trust. */
    private void sayTrust() {
        List<String> names = stacks.stream().map(MovingStack::name).toList();
        List<String> lines = stacks.getFirst()
                .cluster()
                .teamRoles(names)
                .trust(names, user.folder().map(AwsModule::all).flatMap(TeamRoles::issuer));
        if (!lines.isEmpty()) {
            terminal.say("");
            lines.forEach(terminal::say);
            terminal.say("");
        }
    }

    /** The states to import, by stack. */
    private Map<String, StateFile> pull() {
        Map<String, StateFile> states = new HashMap<>();
        stacks.forEach(it -> user.pull(it.backend()).importable().ifPresent(state -> states.put(it.name(), state)));
        List<String> empty = stacks.stream()
                .filter(it -> !states.containsKey(it.name()))
                .map(it -> "the backend " + it.address() + " of " + it.name() + " has no resources")
                .toList();
        if (!empty.isEmpty() && !waivers.emptyBackend()) {
            throw UserError.badInput(String.join(", and ", empty) + ", so the next plan would create everything."
                    + " Check the stack's `observe` and `workspace`. If nothing was ever applied, add --allow-empty.");
        }
        Map<String, String> overlaps = StateOverlaps.among(states);
        if (!overlaps.isEmpty()) {
            throw UserError.refused(overlaps.entrySet().stream()
                    .map(it -> it.getKey() + ": " + it.getValue())
                    .collect(Collectors.joining("\n")));
        }
        return states;
    }

    private StackFile file(SettingsRoute route, MovingStack moving, Optional<StateFile> state) {
        InfrastructureStack stack = moving.cluster().stack();
        Function<Optional<BackendSpec>, StackFile> with = writeBack -> StackFile.of(
                route,
                stack,
                NextVersion.enforcing(stack, state.map(any -> moving.backend().address()), writeBack),
                user);
        Optional<BackendSpec> signed = Optional.ofNullable(stack.getSpec().backend);
        StackFile plain = with.apply(signed);
        StackFile file = plain;
        // A version that somebody has signed already keeps the choice that they made.
        if (moving.backend().type().equals("s3")
                && !plain.isWritten()
                && (signed.isPresent() || plain.isEdited() || user.wantsWriteBack())) {
            file = signed.or(() -> user.backendSpec(moving.backend()))
                    .map(it -> with.apply(Optional.of(new BackendRole(plain, user).addTo(it))))
                    .orElse(plain);
        }
        if (file.next().getSpec().backend == null) {
            requireImportable(moving, state);
        }
        file.requireNoOtherEdits();
        return file;
    }

    /** A stack imports only once, so one that went back to observing can return only if the backend has the state that it stores.
     * With write-back, the attestor holds the stack until the backend's state is taken in. */
    private static void requireImportable(MovingStack stack, Optional<StateFile> state) {
        stack.cluster()
                .stored()
                .map(StateMark::of)
                .filter(stored -> !state.map(StateMark::of).equals(Optional.of(stored)))
                .ifPresent(stored -> {
                    throw UserError.refused("Holdpoint still stores " + stored + " from when " + stack.name()
                            + " enforced, and the backend now has "
                            + state.map(it -> StateMark.of(it).toString()).orElse("no resources")
                            + ". A stack imports only once. For an S3 backend, add --write-back, and then take that state in. Otherwise remove this stack, add it under another name, and cut that one over"
                            + " (docs/install/cutover.md#a-second-cutover).");
                });
    }
}
