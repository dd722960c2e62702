package dev.holdpoint.ports.git;

/**
 * The result of fetching an agent's branch on demand. An ordinary fetch lists such branches but downloads none of their
 * objects.
 */
public sealed interface UntrustedRef {
    /** It is here now. */
    record Here(String commit) implements UntrustedRef {}

    /** No such branch holds it; one sentence without a full stop. */
    record Missing(String why) implements UntrustedRef {}

    /** It brings more than is read; what was too much. */
    record TooMuch(String why) implements UntrustedRef {}
}
