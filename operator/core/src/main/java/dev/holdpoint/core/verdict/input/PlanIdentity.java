package dev.holdpoint.core.verdict.input;

import java.util.List;

/**
 * The names under which a stack's plan runs sign in.
 *
 * @param awsRoles ARNs, including those of profiles
 * @param googleMembers as in an IAM binding, such as {@code serviceAccount:EMAIL}
 * @param azure whether plans have an Azure identity; the settings do not contain its object ID
 */
public record PlanIdentity(List<String> awsRoles, List<String> googleMembers, boolean azure) {
    public static final PlanIdentity UNKNOWN = new PlanIdentity(List.of(), List.of(), false);

    public PlanIdentity {
        awsRoles = List.copyOf(awsRoles);
        googleMembers = List.copyOf(googleMembers);
    }
}
