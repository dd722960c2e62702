package dev.holdpoint.review.scan;

import dev.holdpoint.api.Permission;
import dev.holdpoint.api.PermitsSpec;
import dev.holdpoint.api.StackSpec;
import java.util.Objects;

/**
 * Whether a stack's configuration may run programs. An unset permit is Deny, or Ask on a stack with capabilities, where a
 * person allows each new program first.
 */
public record StackPermits(boolean provisioners, boolean external) {

    public static StackPermits of(StackSpec stack) {
        PermitsSpec permits = Objects.requireNonNullElseGet(stack.permits, PermitsSpec::new);
        Permission unset = stack.capabilities == null ? Permission.Deny : Permission.Ask;
        return new StackPermits(
                Objects.requireNonNullElse(permits.provisioners, unset) == Permission.Ask,
                Objects.requireNonNullElse(permits.external, unset) == Permission.Ask);
    }
}
