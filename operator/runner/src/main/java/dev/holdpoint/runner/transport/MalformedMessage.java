package dev.holdpoint.runner.transport;

import java.io.IOException;
import java.io.Serial;

/** Signals a message that cannot be decoded: the sender is broken or hostile. */
final class MalformedMessage extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    MalformedMessage(String message) {
        super(message);
    }
}
