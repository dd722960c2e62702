package dev.holdpoint.ports.git;

import dev.holdpoint.ports.Unavailable;

/** The result of a push. If the remote does not answer, {@link Unavailable} is thrown instead. */
public sealed interface PushResult {
    /** All refs stand where they should. */
    record Done() implements PushResult {}

    /** Somebody moved this ref since it was seen. Nothing was moved. */
    record LeaseLost(String ref) implements PushResult {}

    /** The remote does not let us: its own words, cleaned. Nothing was moved. */
    record Denied(String ref, String why) implements PushResult {}
}
