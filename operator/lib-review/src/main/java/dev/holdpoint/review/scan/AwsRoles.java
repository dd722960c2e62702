package dev.holdpoint.review.scan;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.StackSpec;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The IAM roles that a configuration names, and that its stack lists as AWS profiles. */
public final class AwsRoles {
    private static final Pattern ARN = Pattern.compile(AwsProfile.ROLE);

    private AwsRoles() {}

    public static boolean isArn(String name) {
        return name != null && ARN.matcher(name).matches();
    }

    /** @param arn one that {@link #isArn} accepts */
    public static String account(String arn) {
        return arn.split(":")[4];
    }

    /** Whether the stack's runs get the {@link AwsRoleOverride}. */
    public static boolean areListed(StackSpec stack) {
        return profiles(stack).stream().anyMatch(profile -> isArn(profile.name));
    }

    public static List<AwsProfile> profiles(StackSpec stack) {
        return Optional.ofNullable(stack.cloud).map(cloud -> cloud.awsProfiles).orElse(List.of());
    }
}
