package dev.holdpoint.cli.guard;

import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.settings.LiftHistory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Writes lifts into the next version of a guard, and signs it.
 *
 * @param agreement throws unless the signer agrees with lifts that they are about to sign
 */
record LiftSigner(UserTerminal terminal, LiftOptions options, Optional<Path> key, Consumer<WantedLifts> agreement) {
    /** Returns the signed file. */
    DocumentEditor lift(WantedLifts wanted, List<String> notes) {
        AppliedGuard applied = wanted.guard();
        GuardFile file = new GuardFile(applied.route().editor(applied.guard()));
        List<GuardLift> lifts = sign(wanted, file);
        for (int i = 0; i < lifts.size(); i++) {
            if (lifts.get(i).dataNotNeeded != null
                    && Boolean.TRUE.equals(wanted.lifts().get(i).waits)) {
                notes.add("Note: without a backup, " + lifts.get(i).address
                        + " can be destroyed only by a plan that is made 24 hours after the lift came into force.");
            }
        }
        notes.addAll(KeyAgeNotes.of(
                file.editor().roster(),
                applied.guard().getSpec().stack,
                terminal.user().clock().instant(),
                Collections.min(lifts.stream().map(LiftHistory::end).toList())));
        return file.editor();
    }

    /** Keeps the lifts that the file has already, so that running the command again completes them. */
    private List<GuardLift> sign(WantedLifts wanted, GuardFile file) {
        AppliedGuard applied = wanted.guard();

        file.requireBasedOn(applied.guard());
        Instant now = terminal.user().clock().instant();
        Function<LiftStatus, Optional<GuardLift>> written = it ->
                file.lift(it, now).filter(lift -> options.isMetBy(lift, it.needsBackup, now) && !applied.hasUsed(lift));
        List<GuardLift> kept = wanted.lifts().stream()
                .flatMap(it -> written.apply(it).stream())
                .toList();
        if (kept.size() == wanted.lifts().size() && file.editor().missing().isEmpty()) {
            kept.forEach(lift -> describe(applied, lift));
            return kept;
        }
        applied.requireInForce();
        UserKey own = file.editor().key(key, terminal.user().environment());
        file.requireNoUnseenLift(applied.guard(), wanted.addresses(), own);
        List<GuardLift> lifts = wanted.lifts().stream()
                .map(it -> written.apply(it)
                        .orElseGet(() ->
                                options.lift(it, terminal::ask, terminal.user().clock())))
                .toList();
        lifts.forEach(lift -> describe(applied, lift));
        boolean signed = file.editor().isSignedBy(own);
        if (!signed && kept.stream().anyMatch(lift -> !GuardFile.contains(applied.guard(), lift))) {
            if (!terminal.confirms("Somebody else wrote this lift. Sign it?")) {
                throw new UserError(
                        Exit.HUMANS,
                        "nothing was signed. To sign this lift, run:\n  "
                                + file.editor().signCommand());
            }
        } else if (!signed || file.differsFrom(lifts)) {
            agreement.accept(wanted);
        }
        if (file.differsFrom(lifts)) {
            file.add(lifts, applied.guard(), own, now);
        } else if (!signed) {
            file.editor().sign(own);
        }
        terminal.say("Signed version " + file.guard().getSpec().version + " of the guard " + applied.name() + ".");
        return lifts;
    }

    private void describe(AppliedGuard applied, GuardLift lift) {
        terminal.say("Lift of " + applied.name() + " for " + lift.address + ", until " + lift.until);
        if (lift.dataNotNeeded != null) {
            terminal.say("No backup exists, and the data is not needed: " + lift.dataNotNeeded);
        }
        if (lift.backup != null) {
            terminal.say("Backup: " + lift.backup.copy + ", taken " + lift.backup.taken + ", restored "
                    + lift.backup.restored);
        }
    }
}
