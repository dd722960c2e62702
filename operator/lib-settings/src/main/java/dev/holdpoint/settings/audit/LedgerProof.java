package dev.holdpoint.settings.audit;

import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SignatureCheck;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.SshSignature;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.core.ledger.SignedEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies a ledger's signatures; the chain checks its own links. Every signature is traced to the one fingerprint
 * pinned outside the ledger: that of the first roster, under which people signed all later settings, which name the
 * attestor's key.
 *
 * @param root fingerprint of the first roster; if empty, the first roster is trusted and the result is unanchored
 */
public record LedgerProof(Optional<Sha256> root) {

    /** What came of it. */
    public sealed interface Result {
        /**
         * All of it holds.
         *
         * @param early who signed the entries, as long as no settings name who may: these come later and say it of all
         *     before them
         * @param anchored whether the head that was given is in it
         */
        record Sound(History history, RecordedSettings settings, List<SshPublicKey> early, boolean anchored)
                implements Result {
            /** Copies the list. */
            public Sound {
                early = List.copyOf(early);
            }
        }

        /** The first thing that does not hold. */
        record Broken(String file, String why) implements Result {}
    }

    /** What is true of a ledger that was never written to. */
    public static Result.Sound nothing() {
        return new Result.Sound(Chain.empty(), RecordedSettings.none(), List.of(), false);
    }

    /** The same for a reader that forgets, at each checkpoint, the entries that it leaves out. */
    public static Result.Sound nothingToKeep() {
        return new Result.Sound(Chain.empty().compacted(), RecordedSettings.none(), List.of(), false);
    }

    /**
     * A ledger from a checkpoint on. The settings that it carries are verified from the pinned roster, and name the key that must
     * have signed it. All else that it carries rests on that signature.
     */
    public Result resume(SignedEntry checkpoint) {
        return switch (Chain.resume(checkpoint)) {
            case Chain.Result.Broken(var file, var why) -> new Result.Broken(file, why);
            case Chain.Result.Sound(var history, var anchored) ->
                signed(nothing(), history.proven(), List.of(checkpoint), history, anchored);
        };
    }

    /**
     * A whole ledger.
     *
     * @param head noted elsewhere; it must be in the chain
     */
    public Result prove(List<SignedEntry> entries, Optional<Sha256> head) {
        // Who had to sign follows from what the chain says; so first what it says, then who signed it.
        return switch (Chain.verify(entries, (bytes, signature) -> true, head)) {
            case Chain.Result.Broken(var file, var why) -> new Result.Broken(file, why);
            case Chain.Result.Sound(var history, var anchored) ->
                signed(nothing(), history.proven(), entries, history, anchored);
        };
    }

    /**
     * What came on top of a ledger that was proven, at the cost of what came. Of what was proven nothing is needed but the
     * result, so nobody has to keep the entries.
     */
    public Result further(Result.Sound before, List<SignedEntry> more) {
        return switch (Chain.extend(before.history(), more, (bytes, signature) -> true)) {
            case Chain.Result.Broken(var file, var why) -> new Result.Broken(file, why);
            case Chain.Result.Sound(var history, var anchored) -> {
                // A checkpoint is the first file of its commit, so it never leaves out an entry of the same call.
                List<Proven> proven = history.proven();
                yield signed(before, proven.subList(proven.size() - more.size(), proven.size()), more, history, false);
            }
        };
    }

    private Result signed(
            Result.Sound before, List<Proven> came, List<SignedEntry> more, History history, boolean anchored) {
        return switch (RecordedSettings.extend(before.settings(), came, root.orElseGet(() -> ownRoot(history)))) {
            case RecordedSettings.Result.Broken(var number, var why) -> new Result.Broken(fileOf(history, number), why);
            case RecordedSettings.Result.Proven(var settings) ->
                signatures(before.early(), more, new Result.Sound(history, settings, List.of(), anchored));
        };
    }

    private static String fileOf(History history, long number) {
        return history.proven().stream()
                .map(Proven::entry)
                .filter(entry -> entry.number() == number)
                .map(LedgerFolder::fileOf)
                .findFirst()
                .orElseThrow();
    }

    private static Sha256 ownRoot(History history) {
        for (Proven proven : history.proven()) {
            if (proven.fact() instanceof SettingsRecorded(var document)
                    && document.id().kind().equals(SignaturePolicy.ROSTER)) {
                return document.fingerprint();
            }
        }
        return Sha256.of(new byte[0]);
    }

    /** @param early keys on the entries before, where nobody could say yet whether they are the right ones */
    private static Result signatures(List<SshPublicKey> early, List<SignedEntry> more, Result.Sound sound) {
        List<SshPublicKey> keys = new ArrayList<>(early);
        List<Proven> entries = sound.history().proven();
        int first = entries.size() - more.size() - early.size();
        for (int i = 0; i < early.size() + more.size(); i++) {
            long number = entries.get(first + i).entry().number();
            if (i >= early.size()) {
                switch (signer(more.get(i - early.size()))) {
                    case Parsed.Bad<SshPublicKey>(var reason) -> {
                        return unsigned(sound, number, reason);
                    }
                    case Parsed.Ok<SshPublicKey>(var key) -> keys.add(key);
                }
            }
            Set<SshPublicKey> rightful = sound.settings().signersOf(number);
            if (!rightful.isEmpty() && !rightful.contains(keys.get(i))) {
                return unsigned(
                        sound,
                        number,
                        "it is signed with " + keys.get(i).fingerprint()
                                + ", which the repository's settings did not name then");
            }
        }
        return sound.settings().nameAttestor()
                ? sound
                : new Result.Sound(sound.history(), sound.settings(), keys, sound.anchored());
    }

    private static Result unsigned(Result.Sound sound, long number, String why) {
        return new Result.Broken(fileOf(sound.history(), number), "the attestor did not sign it: " + why);
    }

    private static Parsed<SshPublicKey> signer(SignedEntry entry) {
        return switch (SshSignature.check(entry.signature(), entry.bytes(), SignedEntry.NAMESPACE)) {
            case SignatureCheck.Bad(var reason) -> new Parsed.Bad<>(reason);
            case SignatureCheck.Good(var key, var presence) -> new Parsed.Ok<>(key);
        };
    }
}
