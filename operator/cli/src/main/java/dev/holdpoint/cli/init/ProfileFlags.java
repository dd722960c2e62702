package dev.holdpoint.cli.init;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.review.scan.AwsRoles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values of {@code --aws-profile}.
 *
 * @param accounts by the name of a profile
 * @param roles ARNs by stack; the key of those for every stack with a computed role is the empty string
 */
record ProfileFlags(Map<String, String> accounts, Map<String, Set<String>> roles) {
    private static final Pattern ROLE = Pattern.compile("(?:([\\w./-]+)=)?(arn:.*?)(?:=([0-9]{12}))?");
    private static final Pattern PROFILE = Pattern.compile("(.+)=([0-9]{12})");

    static ProfileFlags of(List<String> values) {
        ProfileFlags flags = new ProfileFlags(new LinkedHashMap<>(), new LinkedHashMap<>());
        for (String value : values) {
            Matcher role = ROLE.matcher(value.strip());
            Matcher profile = PROFILE.matcher(value.strip());
            if (role.matches()) {
                String arn = validRole(role.group(2));
                if (role.group(3) != null && !role.group(3).equals(AwsRoles.account(arn))) {
                    throw UserError.badInputLine(
                            "--aws-profile gives " + arn + " another account than its own; pass the ARN alone");
                }
                flags.roles
                        .computeIfAbsent(Objects.toString(role.group(1), ""), any -> new TreeSet<>())
                        .add(arn);
            } else if (profile.matches()) {
                flags.accounts.put(profile.group(1), profile.group(2));
            } else {
                throw UserError.badInput(
                        "--aws-profile takes a profile and its account ID, such as prod=123456789012, or a stack and a role, such as shop=arn:aws:iam::123456789012:role/deploy");
            }
        }
        return flags;
    }

    static String validRole(String arn) {
        if (!AwsRoles.isArn(arn) || !arn.matches(AwsProfile.NAME)) {
            throw UserError.badInputLine(
                    "--aws-profile takes a role's ARN of up to 128 characters, such as arn:aws:iam::123456789012:role/deploy");
        }
        return arn;
    }
}
