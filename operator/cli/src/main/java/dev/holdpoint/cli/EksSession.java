package dev.holdpoint.cli;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The default Kubernetes user name of an IAM role on EKS, which ends in the name of the role's session.
 *
 * @param role the ARN of the assumed role, without the session
 */
public record EksSession(String role, String session) {
    private static final Pattern USER =
            Pattern.compile("(arn:aws[a-z-]*:sts::[0-9]{12}:assumed-role/[\\w+=,.@-]+)/([\\w+=,.@-]+)");

    /** The SDKs and credential helpers name a session by the time, as in {@code botocore-session-1767000000}. */
    private static final Pattern GENERATED =
            Pattern.compile("(?:botocore-session-|aws-[a-z-]*sdk[a-z-]*-)[0-9]{10,}|[0-9]{19}");

    public static Optional<EksSession> of(String user) {
        Matcher parts = USER.matcher(user);
        return parts.matches() ? Optional.of(new EksSession(parts.group(1), parts.group(2))) : Optional.empty();
    }

    /** Whether the next login gets another name. */
    public boolean isGenerated() {
        return GENERATED.matcher(session).matches();
    }

    /**
     * The command that gives the role a fixed user name. It looks up the role's ARN, because the user name lacks the role's path.
     * It passes the entry's groups again, because EKS removes the groups that an update omits.
     */
    public String fixedNameCommand() {
        String entry = " --cluster-name CLUSTER --principal-arn \"$role_arn\"";
        return "role_arn=$(aws iam get-role --role-name " + role.substring(role.indexOf('/') + 1)
                + " --query Role.Arn --output text)"
                + " && role_groups=$(aws eks describe-access-entry" + entry
                + " --query accessEntry.kubernetesGroups --output json)"
                + " && aws eks update-access-entry" + entry + " --username NAME --kubernetes-groups \"$role_groups\"";
    }
}
