package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.route.SettingsRoute;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.core.backend.BackendStatus.Reason;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.TakeIns;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.review.text.Sentences;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Hands stacks back to the team's pipeline. The attestor writes their last states and unlocks, once they observe. */
record CutoverUndo(List<ClusterStack> stacks, History ledger, Workplace user, UserTerminal terminal) {
    /** Returns the exit code. */
    int run() {
        Map<String, S3Backend> backends = new TreeMap<>();
        stacks.forEach(it -> backends.put(it.name(), backend(it)));
        stacks.forEach(ClusterStack::awaitInForce);
        List<ClusterStack> enforcing =
                stacks.stream().filter(it -> !it.stack().getSpec().observes()).toList();
        int exit = enforcing.isEmpty() ? Exit.DONE : observe(enforcing, backends);
        return exit == Exit.DONE ? awaitRelease(backends) : exit;
    }

    private static S3Backend backend(ClusterStack stack) {
        return S3Backend.of(stack.stack().getSpec())
                .orElseThrow(
                        () -> UserError.badInput(
                                "the stack " + stack.name()
                                        + " has no spec.backend, so Holdpoint cannot write its state to your bucket."
                                        + " Add that (docs/operate/state-backend.md), or go back by hand (docs/install/cutover.md#by-hand)."));
    }

    private int observe(List<ClusterStack> enforcing, Map<String, S3Backend> backends) {
        NextStep next = new NextStep(terminal);
        for (ClusterStack stack : enforcing) {
            BackendCondition condition = new BackendCondition(stack);
            // Only a stack that enforces can take a state in or be resumed.
            if (condition.is(Reason.FOREIGN_WRITE, Reason.LOCK_LOST)) {
                throw UserError.refused(Sentences.visible(condition.message()) + " Nothing was signed.");
            }
        }
        unmergedEdits().forEach(terminal::say);
        SettingsRoute route = user.route();
        List<String> names = enforcing.stream().map(ClusterStack::name).toList();
        String title = StackFile.title("Only observe", names);
        if (route.isUnderWay(title)) {
            return next.say(Exit.HUMANS, "when it is in force, run", user.again());
        }
        List<StackFile> files = enforcing.stream()
                .map(ClusterStack::stack)
                .map(it -> StackFile.of(
                        route,
                        it,
                        NextVersion.observing(it, backends.get(it.getMetadata().getName())),
                        user))
                .toList();
        files.forEach(StackFile::requireNoOtherEdits);
        List<DocumentEditor> editors = files.stream().map(StackFile::editor).toList();
        if (route.delaysWeakening()) {
            sayHowToSkipTheWait(enforcing);
        }
        boolean signed = files.stream()
                .allMatch(it -> it.isWritten() && it.editor().missing().isEmpty());
        if (!signed
                && !user.confirms("Holdpoint will stop applying " + String.join(", ", names)
                        + ", and no guard or approval will block an apply. Sign this?")) {
            terminal.say("Nothing was signed.");
            return next.say(Exit.HUMANS, "to sign it, run", user.again() + " --yes");
        }
        StackFile.sign(files, () -> user.key(editors.getFirst()));
        if (!route.deliver(title, editors)) {
            return next.say(Exit.HUMANS, "when it is signed and may come into force, run", user.again());
        }
        enforcing.forEach(ClusterStack::awaitInForce);
        return Exit.DONE;
    }

    /** Only Holdpoint holds other changes until the edits of a take-in are merged. The team's pipeline does not. */
    private List<String> unmergedEdits() {
        return stacks.stream()
                .flatMap(
                        stack -> new TakeIns(ledger)
                                .awaited(stack.name()).stream()
                                        .map(
                                                number -> "Warning: " + stack.name()
                                                        + " was changed outside Holdpoint, and pull request " + number
                                                        + " has those edits. Unless it is merged, your pipeline's next apply undoes them."))
                .toList();
    }

    private void sayHowToSkipTheWait(List<ClusterStack> enforcing) {
        if (enforcing.stream()
                .map(it -> it.stack().getSpec().stage)
                .anyMatch(stage -> stage == null || stage == Stage.Production)) {
            String folder = user.folder().map(it -> ShellWord.of(it.root())).orElse("~/holdpoint");
            terminal.say(
                    "By pull request, production is handed back 24 hours after the merge. With the installer's credential, run this instead:");
            terminal.say("  holdpoint settings pull " + folder + " && " + user.again() + " --dir " + folder);
        }
    }

    private int awaitRelease(Map<String, S3Backend> backends) {
        boolean released = true;
        for (ClusterStack stack : stacks) {
            BackendCondition condition = new BackendCondition(stack);
            terminal.say("Waiting for the attestor to write the last state of " + stack.name() + " and unlock.");
            stack.await(() -> condition.is(
                    Reason.RELEASED, Reason.OBSERVING, Reason.FOREIGN_WRITE, Reason.LOCK_LOST, Reason.FOREIGN_LOCK));
            released &= condition.is(Reason.RELEASED, Reason.OBSERVING);
            terminal.say(condition.message());
        }
        if (!released) {
            terminal.say("The bucket may lack Holdpoint's last state, so do not apply there yet.");
            return new NextStep(terminal).say(Exit.STALLED, "do what the lines above say, then run", user.again());
        }
        terminal.say("");
        terminal.say("Remove these denials, or neither your pipeline nor Holdpoint's plans can use the state:");
        OuterPolicies.of(stacks, user).removal().forEach(line -> terminal.say("  " + line));
        RoleModules modules = RoleModules.of(user.folder(), user.engine());
        modules.howToAllow(backends).forEach(line -> terminal.say("  " + line));
        if (modules.all().isEmpty()) {
            terminal.say("  In your plan roles, every Deny of these states");
        }
        stacks.getFirst()
                .teamRoles(backends.keySet())
                .removal(backends.keySet())
                .forEach(line -> terminal.say("  " + line));
        terminal.say("");
        List<String> unmerged = unmergedEdits();
        unmerged.forEach(terminal::say);
        terminal.say("Next: " + (unmerged.isEmpty() ? "" : "merge those edits, and ") + "run `" + user.engine()
                + " plan` on the base branch, which should show no changes."
                + " Then turn your pipeline on, let people merge again, and remove the apply role.");
        return Exit.DONE;
    }
}
