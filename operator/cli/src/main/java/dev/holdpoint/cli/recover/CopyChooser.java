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
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the copy from which a stack is recovered, and compares it with the ledger. The stack's backend serves if the copies do not. */
final class CopyChooser {
    /** The StackState's CRD accepts no higher first serial. */
    private static final long MAX_SERIAL = 1_000_000;

    private final Optional<CopyStore> store;
    private final MarkedVersions marked;
    private final Set<SshPublicKey> lastKeys;
    private final Set<SshPublicKey> allKeys;
    private final Cipher cipher;

    /**
     * @param store empty for a repository without state copies
     * @param lastKeys the attestor keys of the cluster that was lost
     * @param allKeys every attestor key in the ledger. A former key may have leaked, or belong to a cluster that was
     *     replaced, so its copies count only up to the serial that the ledger confirms.
     */
    CopyChooser(
            Optional<CopyStore> store,
            MarkedVersions marked,
            Set<SshPublicKey> lastKeys,
            Set<SshPublicKey> allKeys,
            Cipher cipher) {
        this.store = store;
        this.marked = marked;
        this.lastKeys = lastKeys;
        this.allKeys = allKeys;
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
    record Intact(StateIdentity identity, PackedState state) {}

    Choice choose(String stack, StackInLedger ledger) {
        List<CopyManifest> damaged = new ArrayList<>();
        Optional<StateIdentity> found = newest(stack, ledger, damaged).map(Intact::identity);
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
        Optional<Intact> copy = store.flatMap(it -> newestCopy(it, stack, ledger, damaged));
        if (copy.isPresent() && serial(copy) >= ledger.serial()) {
            return copy;
        }
        BiPredicate<StateIdentity, SshPublicKey> counts = (state, key) -> fits(state, ledger)
                && state.serial() > serial(copy)
                && (lastKeys.contains(key) || (allKeys.contains(key) && state.serial() <= ledger.serial()));
        // The newest version is an older state if someone has put an earlier version back.
        return marked.newest(stack, counts.and((state, key) -> state.serial() >= ledger.serial()))
                .or(() -> marked.newest(stack, counts))
                .or(() -> copy);
    }

    private Optional<Intact> newestCopy(
            CopyStore copies, String stack, StackInLedger ledger, List<CopyManifest> damaged) {
        CopyArchive ofLastKeys = new CopyArchive(copies, lastKeys::contains);
        Optional<Intact> own =
                firstIntact(ofLastKeys, ofLastKeys.copies(stack).filter(copy -> fits(copy.state(), ledger)), damaged);
        if (serial(own) >= ledger.serial()) {
            return own;
        }
        CopyArchive ofAnyKey = new CopyArchive(copies, allKeys::contains);
        return firstIntact(
                        ofAnyKey,
                        ofAnyKey.copies(stack)
                                .takeWhile(copy -> copy.state().serial() > serial(own))
                                .filter(copy -> copy.state().serial() <= ledger.serial() && fits(copy.state(), ledger)),
                        damaged)
                .or(() -> own);
    }

    private static long serial(Optional<Intact> copy) {
        return copy.map(it -> it.identity().serial()).orElse(-1L);
    }

    /** An intact copy of exactly this state. People signed its digest, so any key will do, also one that the ledger has lost. */
    Optional<Intact> exactly(StateIdentity state) {
        return exactly(state, allKeys::contains)
                .or(() -> exactly(state, any -> true))
                .or(() -> marked.newest(state.stack(), (found, key) -> found.equals(state)));
    }

    private Optional<Intact> exactly(StateIdentity state, Predicate<SshPublicKey> keys) {
        return store.map(it -> new CopyArchive(it, keys))
                .flatMap(archive -> firstIntact(archive, archive.copiesOf(state), new ArrayList<>()));
    }

    private static boolean fits(StateIdentity state, StackInLedger ledger) {
        return ledger.last()
                .map(last -> last.lineage().equals(state.lineage())
                        && (last.serial() != state.serial()
                                || last.digest()
                                        .map(state.digest().hex()::equals)
                                        .orElse(true)))
                .orElse(true);
    }

    private Optional<Intact> firstIntact(CopyArchive archive, Stream<CopyManifest> copies, List<CopyManifest> damaged) {
        for (Iterator<CopyManifest> next = copies.iterator(); next.hasNext(); ) {
            CopyManifest copy = next.next();
            try {
                return Optional.of(new Intact(copy.state(), archive.fetch(copy, cipher)));
            } catch (DamagedCopy e) {
                damaged.add(copy);
            }
        }
        return Optional.empty();
    }
}
