package dev.holdpoint.review.derive;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunPaths;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The AWS config file of a run. It names only the roles of the run's own phase, and contains no secret. */
final class AwsConfigFile {
    private AwsConfigFile() {}

    /**
     * @param variables the run's other cloud variables
     * @throws Stalled if the profiles cannot work
     */
    static String text(String stack, RunKind kind, CloudSpec cloud, Map<String, String> variables) {
        if (cloud.tokenAudience == null || !cloud.tokenAudience.startsWith("sts.amazonaws.com")) {
            throw invalid(stack, "needs `cloud.tokenAudience: sts.amazonaws.com`");
        }
        if (variables.containsKey("AWS_CONFIG_FILE")) {
            throw invalid(stack, "cannot be combined with AWS_CONFIG_FILE");
        }
        String token = variables.getOrDefault("AWS_WEB_IDENTITY_TOKEN_FILE", RunPaths.CLOUD_FOLDER + "/token");
        Set<String> names = new HashSet<>();
        StringBuilder text = new StringBuilder();
        for (AwsProfile profile : cloud.awsProfiles) {
            String name = valid(stack, "name", profile.name, AwsProfile.NAME);
            if (!names.add(name)) {
                throw invalid(stack, "lists " + name + " twice");
            }
            String role =
                    valid(stack, "role", kind == RunKind.APPLY ? profile.applyRole : profile.planRole, AwsProfile.ROLE);
            text.append("[%s]\nrole_arn = %s\nweb_identity_token_file = %s\n"
                    .formatted(name.equals("default") ? name : "profile " + name, role, token));
            if (profile.region != null) {
                text.append("region = " + valid(stack, "region", profile.region, AwsProfile.REGION) + "\n");
            }
        }
        return text.toString();
    }

    /** A line break in a value could add a setting that runs a program. */
    private static String valid(String stack, String field, String value, String pattern) {
        if (value == null || !value.matches(pattern)) {
            throw invalid(stack, "has an invalid " + field);
        }
        return value;
    }

    private static Stalled invalid(String stack, String problem) {
        return new Stalled(
                "stack " + stack + ": `cloud.awsProfiles` " + problem + "; correct it and sign the stack again");
    }
}
