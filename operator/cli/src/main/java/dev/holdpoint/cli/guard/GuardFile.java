package dev.holdpoint.cli.guard;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.SettingsYaml;
import dev.holdpoint.cli.install.DocumentSearch;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.review.text.Sentences;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A guard in the user's settings folder. The lift is written there, so that the next {@code install} agrees with the cluster. */
record GuardFile(DocumentEditor editor) {

    DeletionGuard guard() {
        return (DeletionGuard) editor.object();
    }

    /** The unexpired lift of this address. */
    Optional<GuardLift> lift(String address, Instant now) {
        return unexpired(now).filter(lift -> address.equals(lift.address)).findFirst();
    }

    /** Refuses a file that is behind the cluster, or differs from it in more than lifts. */
    void requireBasedOn(DeletionGuard applied) {
        DeletionGuard own = guard();
        if (DocumentSearch.same(own, applied)) {
            return;
        }
        boolean newer = own.getSpec().version > applied.getSpec().version;
        own.getSpec().version = applied.getSpec().version;
        own.getSpec().lifts = applied.getSpec().lifts;
        if (!newer || !DocumentSearch.same(own, applied)) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    editor.file() + " differs from version " + applied.getSpec().version
                            + " of the guard in the cluster. Update the folder from Git, or apply or revert its edits first");
        }
    }

    /** A signature covers all lifts, so it must not vouch for one that somebody else put into the file. */
    void requireNoUnseenLift(DeletionGuard applied, String address, UserKey key) {
        List<JsonNode> known = lifts(applied).map(SettingsYaml::tree).toList();
        List<String> unseen = lifts(guard())
                .filter(lift -> !known.contains(SettingsYaml.tree(lift)))
                .map(lift -> lift.address)
                .toList();
        // The command shows one lift of the address.
        boolean shown = unseen.equals(List.of(address))
                && lifts(guard()).filter(lift -> address.equals(lift.address)).count() == 1;
        if (!unseen.isEmpty() && !shown && !editor.isSignedBy(key)) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    editor.file() + " has lifts that you have not signed: "
                            + Sentences.visible(String.join(", ", unseen)) + ". If you agree with them, first run:\n  "
                            + signCommand());
        }
    }

    /** Writes and signs the next version, without expired lifts and earlier lifts of the same address. */
    void add(GuardLift lift, DeletionGuard applied, UserKey key, Instant now) {
        List<GuardLift> lifts = Stream.concat(
                        unexpired(now).filter(old -> !lift.address.equals(old.address)), Stream.of(lift))
                .toList();
        editor.revise(
                Math.max(guard().getSpec().version, applied.getSpec().version + 1),
                "lifts",
                "\n" + SettingsYaml.text(List.of(), lifts),
                key);
    }

    String signCommand() {
        return "holdpoint settings sign -f " + ShellWord.of(editor.file());
    }

    private Stream<GuardLift> unexpired(Instant now) {
        return lifts(guard())
                .filter(lift -> now.isBefore(LiftOptions.time(editor.file() + ": until", lift.until, now)));
    }

    private static Stream<GuardLift> lifts(DeletionGuard guard) {
        return Stream.ofNullable(guard.getSpec().lifts).flatMap(List::stream);
    }
}
