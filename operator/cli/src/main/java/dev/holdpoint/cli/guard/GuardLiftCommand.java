package dev.holdpoint.cli.guard;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.install.DocumentSearch;
import dev.holdpoint.cli.settings.SettingsInput;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.dataloss.DataKind;
import dev.holdpoint.core.verdict.input.TestedBackup;
import dev.holdpoint.review.derive.Disposal;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code guard lift}: writes a lift into the guard's file, signs it, and applies it once it has enough signatures. */
@Command(
        name = "lift",
        mixinStandardHelpOptions = true,
        description = {
            "Lifts a guard for one resource: edits the guard's file, signs it and applies it, or says who else must sign. For a resource that"
                    + " stores data it asks for a tested backup, unless the stack checks recovery points.",
            "Exit 0 when the lift is in force; 2 for bad input; 3 when others must sign; 5 when it is not in force yet; 6 when an administrator must act."
        })
public final class GuardLiftCommand implements Callable<Integer> {
    private final UserSession user;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "GUARD", description = "name of the DeletionGuard")
    private String name;

    @Parameters(index = "1", paramLabel = "ADDRESS", description = "the resource's address in the state")
    private String address;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "the folder with the settings, or the guard's file (default: this folder, one that you installed from, or ~/holdpoint)")
    private Path folder;

    @Option(
            names = "--key",
            paramLabel = "PATH",
            description = "your key; by default the one in ~/.ssh that may sign settings")
    private Path key;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "how long to wait until the lift is in force (default: ${DEFAULT-VALUE})")
    private int timeout = 120;

    @Mixin
    private LiftOptions options = new LiftOptions();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    public GuardLiftCommand() {
        this(UserSession.ofProcess());
    }

    public GuardLiftCommand(UserSession user) {
        this.user = user;
    }

    @Override
    public Integer call() {
        return UserError.reported(spec, () -> {
            try (KubernetesClient client = cluster.client()) {
                return lift(ClusterGuard.read(client, name));
            }
        });
    }

    private int lift(ClusterGuard applied) {
        TypeFacts facts = applied.covered(address);
        GuardFile file = new DocumentSearch(
                        new SettingsInput(spec), Optional.ofNullable(folder), user.environment(), applied.roster())
                .find(DeletionGuard.class, name)
                .map(GuardFile::new)
                .orElseThrow(
                        () -> new UserError(
                                Exit.BAD_INPUT,
                                "found no folder with the guard " + name
                                        + " and this cluster's roster. Name the installation's folder with --dir, and update it from Git"));
        file.requireBasedOn(applied.guard());
        boolean needsBackup = needsBackup(applied.stack(), facts);
        GuardLift lift = sign(applied, file, needsBackup);
        List<String> missing = file.editor().missing();
        if (!missing.isEmpty()) {
            say("Not applied yet: " + String.join("; ", missing) + ".");
            say("Commit and push the file. Each signer reads it, and runs this on their copy:");
            say("  " + file.signCommand());
            say("When you have their signatures, apply it:");
            say("  holdpoint guard lift " + name + " " + ShellWord.of(address)
                    + (needsBackup && lift.backup == null ? " --no-backup" : "")
                    + (folder == null ? "" : " --dir " + ShellWord.of(folder)) + cluster.flags());
        } else {
            apply(applied, file);
        }
        KeyAgeNotes.of(
                        file.editor().roster(),
                        applied.guard().getSpec().stack,
                        user.clock().instant(),
                        end(lift))
                .forEach(this::say);
        return missing.isEmpty() ? Exit.DONE : Exit.HUMANS;
    }

    private boolean needsBackup(StackSpec stack, TypeFacts facts) {
        if (!facts.holds().stateful()
                || Disposal.until(stack, user.clock().instant()).isPresent()) {
            return false;
        }
        if (stack.recoveryPoints != null && DataKind.ofType(facts.type()).isPresent()) {
            say("No backup record is needed: Holdpoint waits for a recovery point before it destroys " + address + ".");
            return false;
        }
        return true;
    }

    /** Keeps a lift that the file has already, so that running the command again completes it. */
    private GuardLift sign(ClusterGuard applied, GuardFile file, boolean needsBackup) {
        Instant now = user.clock().instant();
        Optional<GuardLift> written = file.lift(address, now).filter(it -> options.isMetBy(it, needsBackup, now));
        if (written.isPresent() && file.editor().missing().isEmpty()) {
            describe(written.get());
            return written.get();
        }
        applied.requireInForce();
        UserKey own = file.editor().key(Optional.ofNullable(key), user.environment());
        file.requireNoUnseenLift(applied.guard(), address, own);
        GuardLift lift = written.orElseGet(
                () -> options.lift(address, needsBackup, question -> user.ask(spec, question), user.clock()));
        describe(lift);
        if (written.isEmpty()) {
            file.add(lift, applied.guard(), own, now);
        } else if (!file.editor().isSignedBy(own)) {
            if (!user.ask(spec, "Somebody else wrote this lift. Sign it? [y/N] ")
                    .matches("(?i)y|yes")) {
                throw new UserError(
                        Exit.HUMANS, "nothing was signed. To sign this lift, run:\n  " + file.signCommand());
            }
            file.editor().sign(own);
        }
        say("Signed version " + file.guard().getSpec().version + " in "
                + file.editor().file());
        return lift;
    }

    private void describe(GuardLift lift) {
        say("Lift of " + name + " for " + address + ", until " + lift.until);
        if (lift.backup != null) {
            say("Backup: " + lift.backup.copy + ", taken " + lift.backup.taken + ", restored " + lift.backup.restored);
        }
    }

    private void apply(ClusterGuard applied, GuardFile file) {
        DeletionGuard next = file.guard();
        applied.apply(next);
        if (!applied.await(next.getSpec().version, address, Duration.ofSeconds(timeout))) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "the lift is applied, but the state of " + next.getSpec().stack + " has no " + address
                            + ". Unless the change imports it, check the address and its instance key, and lift that one");
        }
        say(
                "The lift is in force. Commit the file, and propose the change again: one that was opened before the lift stays refused.");
    }

    private static Instant end(GuardLift lift) {
        Instant until = Instant.parse(lift.until);
        return lift.backup == null
                ? until
                : Collections.min(
                        List.of(until, Instant.parse(lift.backup.taken).plus(TestedBackup.FRESH)));
    }

    private void say(String line) {
        spec.commandLine().getOut().println(Sentences.visible(line));
        spec.commandLine().getOut().flush();
    }
}
