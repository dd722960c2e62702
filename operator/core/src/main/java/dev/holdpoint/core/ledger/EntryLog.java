package dev.holdpoint.core.ledger;

import dev.holdpoint.core.digest.Sha256;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An immutable, indexed list of entries. A list shares its storage with the lists that it was made from, so adding an
 * entry copies nothing. Only adding a different entry to a list that was already added to, as after a lost push, copies it.
 */
final class EntryLog {

    /** What entries are looked up by. */
    sealed interface Key {
        record Digest(Sha256 digest) implements Key {}

        record Change(String uid) implements Key {}

        /** The approval and the intent of an order. */
        record Order(PlanApproved.Place place) implements Key {}

        /** The approvals of a stack. */
        record Orders(String stack) implements Key {}

        /** The ends of a stack's orders. */
        record Ends(String stack) implements Key {}

        record Settings(String kind, String name) implements Key {}

        record Pauses() implements Key {}

        record Gaps() implements Key {}
    }

    /** The positions of one key, newest first. */
    private static final class Positions {
        private final int at;
        private final Positions earlier;

        private Positions(int at, Positions earlier) {
            this.at = at;
            this.earlier = earlier;
        }
    }

    private static final class Storage {
        private final Map<Key, Positions> index = new HashMap<>();
        private Proven[] entries = new Proven[16];
        private int size;
    }

    private final Storage storage;
    private final List<Proven> entries;

    EntryLog() {
        this(new Storage(), List.of());
    }

    private EntryLog(Storage storage, List<Proven> entries) {
        this.storage = storage;
        this.entries = entries;
    }

    static EntryLog of(List<Proven> entries) {
        EntryLog log = new EntryLog();
        for (Proven proven : entries) {
            log = log.with(proven);
        }
        return log;
    }

    EntryLog with(Proven next) {
        int at = entries.size();
        synchronized (storage) {
            if (storage.size == at) {
                if (at == storage.entries.length) {
                    storage.entries = Arrays.copyOf(storage.entries, 2 * at);
                }
                storage.entries[storage.size++] = next;
                keys(next).forEach(key -> storage.index.compute(key, (any, earlier) -> new Positions(at, earlier)));
            }
            if (storage.entries[at].entry().equals(next.entry())) {
                return new EntryLog(
                        storage,
                        Collections.unmodifiableList(
                                Arrays.asList(storage.entries).subList(0, at + 1)));
            }
        }
        return of(entries).with(next);
    }

    private static List<Key> keys(Proven proven) {
        List<Key> keys = new ArrayList<>(List.of(new Key.Digest(proven.entry().digest())));
        proven.changeUid().ifPresent(uid -> keys.add(new Key.Change(uid)));
        keys.addAll(
                switch (proven.fact()) {
                    case SettingsRecorded(var document) ->
                        List.of(new Key.Settings(
                                document.id().kind(), document.id().name()));
                    case PlanApproved it ->
                        List.of(
                                new Key.Order(it.place()),
                                new Key.Orders(it.place().stack()));
                    case PodIntended it -> List.of(new Key.Order(it.place()));
                    case ChangeEnded it ->
                        it.order().stream()
                                .map(order -> new Key.Ends(order.place().stack()))
                                .toList();
                    case VoteRecorded it -> List.of();
                    case ReviewWitnessed it -> List.of();
                    case RejectionLifted it -> List.of();
                    case ChangeRefused it -> List.of();
                    case Intervention it -> it.action().endsApply() ? List.of() : List.of(new Key.Pauses());
                    case BackendRecorded it -> List.of();
                    case LedgerGap it -> List.of(new Key.Gaps(), new Key.Pauses());
                    case Checkpoint it -> List.of();
                });
        return keys;
    }

    /** Oldest first. */
    List<Proven> all() {
        return entries;
    }

    /** The facts of one type under a key, newest first. */
    <T extends Fact> Stream<T> newest(Key key, Class<T> type) {
        return newest(key).map(Proven::fact).filter(type::isInstance).map(type::cast);
    }

    Stream<Proven> newest(Key key) {
        Positions last;
        synchronized (storage) {
            last = storage.index.get(key);
        }
        return Stream.iterate(last, Objects::nonNull, it -> it.earlier)
                .filter(it -> it.at < entries.size())
                .map(it -> entries.get(it.at));
    }

    boolean has(Key key) {
        return newest(key, Fact.class).findAny().isPresent();
    }
}
