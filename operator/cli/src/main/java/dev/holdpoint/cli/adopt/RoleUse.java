package dev.holdpoint.cli.adopt;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The AWS roles that a root module assumes, by their ARNs.
 *
 * @param ofUnit Terragrunt's {@code iam_role}, which stands for the run's own identity
 * @param computed whether it also assumes a role whose ARN only a run can compute
 */
public record RoleUse(Set<String> ofProviders, Set<String> ofRemoteStates, Optional<String> ofUnit, boolean computed) {
    static final RoleUse NONE = new RoleUse(Set.of(), Set.of(), Optional.empty(), false);

    /** The roles that change resources come first. */
    public List<String> all() {
        return Stream.of(
                        ofUnit.stream(),
                        ofProviders.stream().sorted(),
                        ofRemoteStates.stream().sorted())
                .flatMap(roles -> roles)
                .distinct()
                .toList();
    }

    /** Whether only remote states are read through this role. */
    public boolean onlyReads(String role) {
        return ofRemoteStates.contains(role) && !ofProviders.contains(role) && !ofUnit.equals(Optional.of(role));
    }
}
