package dev.holdpoint.runner.transport;

import java.io.IOException;
import java.io.Serial;

/** A message that is not one: the sender is broken or hostile. */
final class MalformedMessage extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    MalformedMessage(String message) {
        super(message);
    }
}
