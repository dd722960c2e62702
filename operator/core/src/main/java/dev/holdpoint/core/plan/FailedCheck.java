package dev.holdpoint.core.plan;

import java.util.List;

/**
 * A condition in the configuration that failed or could not be evaluated, on a {@code check} block, a resource, a
 * variable or an output.
 *
 * @param address of what it is about
 * @param messages in the words of whoever wrote it
 */
public record FailedCheck(String address, List<String> messages) {
    public FailedCheck {
        messages = List.copyOf(messages);
    }
}
