package dev.holdpoint.cli.guard;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.cli.TimeFlag;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.edit.SettingsYaml;
import dev.holdpoint.settings.proposal.SettingsSet;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The file in which a guard gets its lifts. */
record GuardFile(DocumentEditor editor) {
    private static final int MAX_LIFTS = 64;

    DeletionGuard guard() {
        return (DeletionGuard) editor.object();
    }

    /** The unexpired lift of this address, resource and effects. */
    Optional<GuardLift> lift(LiftStatus wanted, Instant now) {
        return unexpired(now)
                .filter(lift -> wanted.address.equals(lift.address)
                        && Objects.equals(wanted.resource, lift.resource)
                        && Objects.equals(wanted.effects, lift.effects)
                        && Objects.equals(wanted.attributes, lift.attributes))
                .findFirst();
    }

    static boolean contains(DeletionGuard guard, GuardLift lift) {
        return lifts(guard).map(SettingsYaml::tree).anyMatch(SettingsYaml.tree(lift)::equals);
    }

    /** Whether the file has other lifts of these addresses than exactly these. */
    boolean differsFrom(List<GuardLift> wanted) {
        return !wanted.stream().allMatch(lift -> contains(guard(), lift))
                || lifts(guard()).filter(lift -> sharesAddress(lift, wanted)).count() != wanted.size();
    }

    private static boolean sharesAddress(GuardLift lift, List<GuardLift> others) {
        return others.stream().anyMatch(other -> other.address.equals(lift.address));
    }

    /** Refuses a file that is behind the cluster, or differs from it in more than lifts. */
    void requireBasedOn(DeletionGuard applied) {
        DeletionGuard own = guard();
        if (SettingsSet.same(own, applied)) {
            return;
        }
        boolean newer = own.getSpec().version > applied.getSpec().version;
        own.getSpec().version = applied.getSpec().version;
        own.getSpec().lifts = applied.getSpec().lifts;
        if (!newer || !SettingsSet.same(own, applied)) {
            throw UserError.badInput(editor.file() + " differs from version " + applied.getSpec().version
                    + " of the guard in the cluster. Update the folder from Git, or apply or revert its edits first");
        }
    }

    /** A signature covers all lifts, so it must not vouch for one that somebody else put into the file. */
    void requireNoUnseenLift(DeletionGuard applied, List<String> shown, UserKey key) {
        List<String> addresses = lifts(guard()).map(lift -> lift.address).toList();
        List<String> unseen = lifts(guard())
                .filter(lift -> !contains(applied, lift))
                .map(lift -> lift.address)
                .filter(address -> Collections.frequency(addresses, address) > Collections.frequency(shown, address))
                .toList();
        if (!unseen.isEmpty() && !editor.isSignedBy(key)) {
            throw UserError.badInput(editor.file() + " has lifts that you have not signed: "
                    + Sentences.visible(String.join(", ", unseen)) + ". If you agree with them, first run:\n  "
                    + editor.signCommand());
        }
    }

    /** Writes and signs the next version, without expired lifts and earlier lifts of the same addresses. */
    void add(List<GuardLift> added, DeletionGuard applied, UserKey key, Instant now) {
        List<GuardLift> lifts = Stream.concat(unexpired(now).filter(old -> !sharesAddress(old, added)), added.stream())
                .toList();
        if (lifts.size() > MAX_LIFTS) {
            throw UserError.badInput(editor.file() + " would have more than " + MAX_LIFTS
                    + " lifts. Remove used ones with `holdpoint settings edit`, or split the change");
        }
        DeletionGuard next = guard();
        next.getSpec().version = Math.max(next.getSpec().version, applied.getSpec().version + 1);
        next.getSpec().lifts = lifts;
        editor.revise(next, key);
    }

    private Stream<GuardLift> unexpired(Instant now) {
        return lifts(guard()).filter(lift -> now.isBefore(TimeFlag.read(editor.file() + ": until", lift.until, now)));
    }

    private static Stream<GuardLift> lifts(DeletionGuard guard) {
        return Stream.ofNullable(guard.getSpec().lifts).flatMap(List::stream);
    }
}
