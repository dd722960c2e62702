package dev.holdpoint.core.ledger;

import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.backend.LockKind;
import dev.holdpoint.core.digest.Sha256;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The attestor began to keep a stack's backend, lost it, or gave it up.
 *
 * @param address {@code s3://BUCKET/KEY}
 * @param locks the kinds that the backend configured
 * @param object the digest of the state object at that time; empty if there was none
 */
public record BackendRecorded(
        String stack, String address, List<LockKind> locks, BackendMode mode, Optional<Sha256> object) implements Fact {
    private static final String NONE = "none";

    public BackendRecorded {
        FactReader.demand(mode != BackendMode.CLAIMING, "its Mode is not one that is recorded");
    }

    static BackendRecorded read(FactReader in) {
        List<String> locks = List.of(in.text("Locks").split(" ", -1));
        return new BackendRecorded(
                in.text("Stack"),
                in.text("Address"),
                Stream.of(LockKind.values())
                        .filter(kind -> locks.contains(word(kind)))
                        .toList(),
                Stream.of(BackendMode.values())
                        .filter(mode -> mode.word().equals(in.text("Mode")))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("its Mode is unknown")),
                in.text("Object").equals(NONE) ? Optional.empty() : Optional.of(in.digest("Object")));
    }

    private static String word(LockKind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public EntryKind kind() {
        return EntryKind.BACKEND;
    }

    @Override
    public Map<String, String> fields() {
        return Map.of(
                "Stack",
                stack,
                "Address",
                address,
                "Locks",
                locks.isEmpty()
                        ? NONE
                        : locks.stream().map(BackendRecorded::word).collect(Collectors.joining(" ")),
                "Mode",
                mode.word(),
                "Object",
                object.map(Sha256::hex).orElse(NONE));
    }

    @Override
    public Map<String, byte[]> attachments() {
        return Map.of();
    }

    /** One sentence for a list of entries. */
    public String words() {
        return stack + ": "
                + switch (mode) {
                    case CLAIMING, KEPT ->
                        "Holdpoint keeps " + address + " current" + (locks.isEmpty() ? "" : " and locked");
                    case LOCK_LOST -> "the lock on " + address + " was removed";
                    case FOREIGN_WRITE ->
                        address + (object.isEmpty() ? " was deleted" : " was written") + " outside Holdpoint";
                    case RELEASED -> address + " has the last state, and Holdpoint gives it up";
                };
    }
}
