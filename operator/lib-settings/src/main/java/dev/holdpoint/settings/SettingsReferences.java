package dev.holdpoint.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Relates stacks to the repositories and policies that they name, and to their guards. */
public record SettingsReferences(List<InfrastructureStack> stacks) {

    /** Whether this is a policy that no stack names, or a guard whose stack does not exist. */
    public boolean isUnused(HasMetadata object) {
        return switch (object) {
            case ChangePolicy policy ->
                stacks.stream()
                        .noneMatch(it -> it.getSpec()
                                .policies
                                .contains(policy.getMetadata().getName()));
            case DeletionGuard guard ->
                stacks.stream().noneMatch(it -> it.getMetadata().getName().equals(guard.getSpec().stack));
            case HasMetadata other -> false;
        };
    }

    /** The first repository or policy of a stack that is not among {@code existing}. All are written as {@code KIND NAME}. */
    public static Optional<String> missing(HasMetadata object, Set<String> existing) {
        return object instanceof InfrastructureStack stack
                ? Stream.concat(
                                Stream.of("ChangeRepository " + stack.getSpec().repository),
                                stack.getSpec().policies.stream().map(name -> "ChangePolicy " + name))
                        .filter(id -> !existing.contains(id))
                        .findFirst()
                : Optional.empty();
    }
}
