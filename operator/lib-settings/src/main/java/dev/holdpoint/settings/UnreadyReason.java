package dev.holdpoint.settings;

import dev.holdpoint.api.SettingsStatus;
import java.util.Objects;
import java.util.stream.Stream;

/** Why a settings object is not ready. The names are the values of {@code status.reason}. */
public enum UnreadyReason {
    NoStateYet,
    StateLost,
    LedgerStopped,
    Unreadable,
    NotSigned,
    Blocked,
    Invalid;

    /** Has a meaning only if the object is not ready. */
    public static UnreadyReason of(SettingsStatus status) {
        return status.reason == null
                ? older(Objects.requireNonNullElse(status.message, ""))
                : Stream.of(values())
                        .filter(it -> it.name().equals(status.reason))
                        .findFirst()
                        .orElse(Invalid);
    }

    /** Releases without {@code status.reason} wrote only a message. */
    private static UnreadyReason older(String message) {
        if (message.startsWith("stopped: ")) {
            return LedgerStopped;
        }
        if (message.startsWith("cannot be read:")) {
            return Unreadable;
        }
        if (message.startsWith("nothing is applied:") || message.startsWith("its changes wait:")) {
            return Blocked;
        }
        if (message.contains("has no StackState")) {
            return message.contains("has no StackState yet") ? NoStateYet : StateLost;
        }
        return message.contains("not in force:") ? NotSigned : Invalid;
    }
}
