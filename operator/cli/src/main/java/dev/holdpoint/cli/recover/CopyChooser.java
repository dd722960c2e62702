package dev.holdpoint.cli.recover;

import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.copies.CopyManifest;
import dev.holdpoint.ports.copies.CopyStore;
import dev.holdpoint.ports.copies.DamagedCopy;
import dev.holdpoint.ports.copies.PackedState;
import dev.holdpoint.ports.copies.StateIdentity;
import dev.holdpoint.ports.state.Cipher;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the copy from which a stack is recovered, and compares it with the ledger. */
final class CopyChooser {
    /** The StackState's CRD accepts no higher first serial. */
    private static final long MAX_SERIAL = 1_000_000;

    private final CopyArchive ofLastKeys;
    private final CopyArchive ofAnyKey;
    private final CopyArchive byDigest;
    private final Cipher cipher;

    /**
     * @param lastKeys the attestor keys of the cluster that was lost
     * @param allKeys every attestor key in the ledger. A former key may have leaked, or belong to a cluster that was
     *     replaced, so its copies count only up to the serial that the ledger confirms.
     */
    CopyChooser(CopyStore store, Set<SshPublicKey> lastKeys, Set<SshPublicKey> allKeys, Cipher cipher) {
        this.ofLastKeys = new CopyArchive(store, lastKeys::contains);
        this.ofAnyKey = new CopyArchive(store, allKeys::contains);
        this.byDigest = new CopyArchive(store, any -> true);
        this.cipher = cipher;
    }

    sealed interface Choice {

        /**
         * @param state empty for a stack that has none
         * @param doubt why the ledger cannot confirm that this is the last state
         */
        record Found(Optional<RecoveredStack.State> state, Optional<String> doubt) implements Choice {}

        record Refused(String why) implements Choice {}
    }

    /** A copy that was downloaded, decrypted and checked. */
    record Intact(CopyManifest manifest, PackedState state) {}

    Choice choose(String stack, StackInLedger ledger) {
        List<CopyManifest> damaged = new ArrayList<>();
        Optional<StateIdentity> found =
                newest(stack, ledger, damaged).map(copy -> copy.manifest().state());
        long serial = found.map(StateIdentity::serial).orElse(-1L);
        Optional<String> lost = damaged.stream()
                .filter(copy -> copy.state().serial() > serial)
                .findFirst()
                .map(copy -> "the copy of serial " + copy.state().serial() + " is damaged or missing");
        if (serial < ledger.serial()) {
            return new Choice.Refused("the ledger has serial " + ledger.serial() + ", and "
                    + (found.isEmpty()
                            ? "the bucket has no intact copy of that lineage"
                            : "the newest intact copy is older (serial " + serial + ")")
                    + lost.map(why -> "; " + why).orElse(""));
        }
        if (serial > MAX_SERIAL) {
            return new Choice.Refused("its serial is above " + MAX_SERIAL + ", which a new StackState does not accept");
        }
        Optional<String> doubt = ledger.unfinished()
                .map(order -> unfinished(order.place().order(), order.template().subject()))
                .or(() -> serial > ledger.serial()
                        ? Optional.of("the copy has serial " + serial + ", which the ledger does not know; the"
                                + " repository may have been restored from an older backup")
                        : Optional.empty());
        return new Choice.Found(
                found.map(CopyChooser::signable),
                Stream.concat(doubt.stream(), lost.stream()).reduce((one, other) -> one + "; " + other));
    }

    private static String unfinished(long order, ApprovalStatement.Subject change) {
        return "order " + order + " (" + change.id() + ", commit " + change.changeCommit()
                + ") was started and has no end in the ledger, so the state may lack resources that it created, and"
                + " the base branch may lack its edits";
    }

    private static RecoveredStack.State signable(StateIdentity identity) {
        RecoveredStack.State state = new RecoveredStack.State();
        state.lineage = identity.lineage();
        state.serial = identity.serial();
        state.digest = identity.digest().hex();
        return state;
    }

    /** The newest intact copy of the ledger's lineage, however old. Adds those that it skipped to {@code damaged}. */
    Optional<Intact> newest(String stack, StackInLedger ledger, List<CopyManifest> damaged) {
        Optional<Intact> own = firstIntact(ofLastKeys.copies(stack).filter(copy -> fits(copy, ledger)), damaged);
        long serial = own.map(copy -> copy.manifest().state().serial()).orElse(-1L);
        if (serial >= ledger.serial()) {
            return own;
        }
        return firstIntact(
                        ofAnyKey.copies(stack)
                                .takeWhile(copy -> copy.state().serial() > serial)
                                .filter(copy -> copy.state().serial() <= ledger.serial() && fits(copy, ledger)),
                        damaged)
                .or(() -> own);
    }

    /** An intact copy of exactly this state. People signed its digest, so any key will do, also one that the ledger has lost. */
    Optional<Intact> exactly(StateIdentity state) {
        return firstIntact(ofAnyKey.copiesOf(state), new ArrayList<>())
                .or(() -> firstIntact(byDigest.copiesOf(state), new ArrayList<>()));
    }

    private static boolean fits(CopyManifest copy, StackInLedger ledger) {
        StateIdentity state = copy.state();
        return ledger.last()
                .map(last -> last.lineage().equals(state.lineage())
                        && (last.serial() != state.serial()
                                || last.digest()
                                        .map(state.digest().hex()::equals)
                                        .orElse(true)))
                .orElse(true);
    }

    private Optional<Intact> firstIntact(Stream<CopyManifest> copies, List<CopyManifest> damaged) {
        for (Iterator<CopyManifest> next = copies.iterator(); next.hasNext(); ) {
            CopyManifest copy = next.next();
            try {
                return Optional.of(new Intact(copy, ofAnyKey.fetch(copy, cipher)));
            } catch (DamagedCopy e) {
                damaged.add(copy);
            }
        }
        return Optional.empty();
    }
}
