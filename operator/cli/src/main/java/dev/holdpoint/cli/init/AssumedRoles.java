package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.RoleUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the roles that each stack's code assumes, and chooses who applies in their place: the role itself, or a new administrator. */
final class AssumedRoles {
    private final InitContext context;
    private final Map<String, Boolean> kept = new HashMap<>();
    private final Set<String> usedKeys = new HashSet<>();

    AssumedRoles(InitContext context) {
        this.context = context;
    }

    /** The roles in the code, and those that the user names because the code computes them. */
    List<String> of(String stack, RoleUse use) {
        Map<String, Set<String>> flagged = context.options().cloud.awsProfiles().roles();
        String key = flagged.containsKey(stack) || !use.computed() ? stack : "";
        usedKeys.add(key);
        Collection<String> named =
                flagged.containsKey(key) ? flagged.get(key) : use.computed() ? ask(stack) : List.of();
        return Stream.concat(use.all().stream(), named.stream()).distinct().toList();
    }

    private List<String> ask(String stack) {
        return context.value(
                null,
                "The code of " + stack
                        + " computes a role's ARN. ARNs of the roles that it assumes, separated by spaces",
                Optional.of(CloudAnswers.LATER),
                "",
                answer -> answer.equals(CloudAnswers.LATER)
                        ? List.of()
                        : Stream.of(answer.strip().split(",?\\s+|,(?=arn:)"))
                                .map(ProfileFlags::validRole)
                                .toList());
    }

    /** The role may be narrow, which init cannot see, so it is replaced only on request. */
    boolean keeps(String role) {
        return kept.computeIfAbsent(
                role,
                any -> !context.options().cloud.awsAdminFor.contains(role)
                        && context.yesOrNo(
                                "Should applies keep your role " + role
                                        + "? Otherwise they get a new administrator role",
                                true));
    }

    /**
     * The flags that no new stack used.
     *
     * @param stacks all names, old and new
     */
    List<String> unused(Set<String> stacks) {
        List<String> unused = new ArrayList<>();
        context.options().cloud.awsProfiles().roles().forEach((stack, roles) -> {
            if (!stack.isEmpty() && !stacks.contains(stack)) {
                throw UserError.badInputLine(
                        "--aws-profile names " + stack + ", but the stacks are: " + String.join(", ", stacks));
            }
            if (!usedKeys.contains(stack)) {
                roles.forEach(role -> unused.add("--aws-profile " + role));
            }
        });
        context.options().cloud.awsAdminFor.stream()
                .filter(role -> !kept.containsKey(role))
                .forEach(role -> unused.add("--aws-admin-for " + role));
        return unused;
    }
}
