package dev.holdpoint.ports;

import dev.holdpoint.api.InfrastructureStack;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;

/**
 * A summary of a stack's conditions about state copies.
 *
 * @param uncopied the last attempt to copy its state failed
 * @param drillFailed its last drill failed or could not run
 */
public record CopyHealth(String stack, boolean uncopied, boolean drillFailed) {
    public static final String COPIED = "StateCopied";
    public static final String DRILL = "RestoreDrillPassed";

    /** The reason of a failed drill whose copy was written again. */
    public static final String REPLACED = "CopyReplaced";

    /** Empty if the stack has neither condition. */
    public static Optional<CopyHealth> of(InfrastructureStack stack) {
        Optional<Condition> copied = condition(stack, COPIED);
        Optional<Condition> drill = condition(stack, DRILL);
        return copied.or(() -> drill)
                .map(any -> new CopyHealth(stack.getMetadata().getName(), isBad(copied), isBad(drill)));
    }

    private static boolean isBad(Optional<Condition> condition) {
        return condition.filter(it -> !it.getStatus().equals("True")).isPresent();
    }

    public static Optional<Condition> condition(InfrastructureStack stack, String type) {
        return Optional.ofNullable(stack.getStatus()).map(status -> status.conditions).orElseGet(List::of).stream()
                .filter(it -> it.getType().equals(type))
                .findFirst();
    }
}
