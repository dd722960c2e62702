package dev.holdpoint.cli.init;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.review.derive.CloudEnvironment;
import dev.holdpoint.review.scan.AwsRoles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags of {@code init} that name cloud identities. */
final class CloudOptions {
    /** MinIO has the token service of AWS, and its own ARNs. */
    private static final String ROLE = AwsProfile.ROLE + "|^arn:minio:iam:[a-z0-9-]{0,32}::role/[A-Za-z0-9_-]{1,64}$";

    private static final String GOOGLE_ACCOUNT = "[a-z0-9._-]+@[a-z0-9.-]+\\.gserviceaccount\\.com";
    private static final String GUID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

    @Option(
            names = "--aws-account",
            paramLabel = "[STACK=]ID",
            description = "the AWS account; init writes a module that creates a plan role and an apply role there")
    private List<String> awsAccount = new ArrayList<>();

    @Option(
            names = "--aws-state-account",
            paramLabel = "[STACK=]ID",
            description =
                    "the AWS account of the S3 backend's bucket and lock table (default: that of the backend's role, or the stack's)")
    private List<String> awsStateAccount = new ArrayList<>();

    @Option(names = "--aws-plan-role", paramLabel = "[STACK=]ARN", description = "an existing read-only role for plans")
    private List<String> awsPlanRole = new ArrayList<>();

    @Option(names = "--aws-apply-role", paramLabel = "[STACK=]ARN", description = "an existing role for applies")
    private List<String> awsApplyRole = new ArrayList<>();

    @Option(
            names = "--aws-region",
            paramLabel = "[STACK=]REGION",
            description = "the region of AWS providers that name none")
    private List<String> awsRegion = new ArrayList<>();

    @Option(
            names = "--google-provider",
            paramLabel = "[STACK=]NAME",
            description = "the workload identity pool provider that trusts the cluster")
    private List<String> googleProvider = new ArrayList<>();

    @Option(
            names = "--google-plan-account",
            paramLabel = "[STACK=]EMAIL",
            description = "a read-only Google service account for plans")
    private List<String> googlePlanAccount = new ArrayList<>();

    @Option(
            names = "--google-apply-account",
            paramLabel = "[STACK=]EMAIL",
            description = "a Google service account for applies")
    private List<String> googleApplyAccount = new ArrayList<>();

    @Option(names = "--azure-tenant", paramLabel = "[STACK=]ID", description = "the Azure tenant")
    private List<String> azureTenant = new ArrayList<>();

    @Option(names = "--azure-subscription", paramLabel = "[STACK=]ID", description = "the Azure subscription")
    private List<String> azureSubscription = new ArrayList<>();

    @Option(
            names = "--azure-plan-client",
            paramLabel = "[STACK=]ID",
            description = "the client ID of a read-only app for plans")
    private List<String> azurePlanClient = new ArrayList<>();

    @Option(
            names = "--azure-apply-client",
            paramLabel = "[STACK=]ID",
            description = "the client ID of an app for applies")
    private List<String> azureApplyClient = new ArrayList<>();

    @Option(
            names = "--aws-profile",
            paramLabel = "PROFILE=ID|[STACK=]ARN",
            description =
                    "the AWS account of a profile that provider blocks name, or a role whose ARN an assume_role computes")
    private List<String> awsProfiles = new ArrayList<>();

    @Option(
            names = "--aws-admin-for",
            paramLabel = "ARN",
            description =
                    "apply as a new administrator role in place of this role, which your code assumes (default: applies keep your role)")
    List<String> awsAdminFor = new ArrayList<>();

    @Option(
            names = "--oidc-issuer",
            paramLabel = "URL",
            description = "the issuer that the AWS roles trust (default: the cluster's)")
    String issuer;

    @Option(
            names = "--cloud-env",
            paramLabel = "NAME=VALUE",
            description = "one more AWS_, GOOGLE_, ARM_ or AZURE_ variable for plans and applies; not a secret")
    Map<String, String> environment = new LinkedHashMap<>();

    /** The flags that take a value for all stacks, or {@code STACK=VALUE} for one. */
    enum Flag {
        AWS_ACCOUNT("[0-9]{12}", "an account ID of 12 digits"),
        AWS_STATE_ACCOUNT("[0-9]{12}", "an account ID of 12 digits"),
        AWS_PLAN_ROLE(ROLE, "an ARN such as arn:aws:iam::123456789012:role/plan"),
        AWS_APPLY_ROLE(ROLE, "an ARN such as arn:aws:iam::123456789012:role/apply"),
        AWS_REGION(AwsProfile.REGION, "a region such as eu-central-1"),
        GOOGLE_PROVIDER(
                "((https:)?//iam\\.googleapis\\.com/)?projects/[0-9]+/locations/global/workloadIdentityPools/[a-z0-9-]+/providers/[a-z0-9-]+",
                "a name such as projects/123/locations/global/workloadIdentityPools/holdpoint/providers/cluster"),
        GOOGLE_PLAN_ACCOUNT(CloudOptions.GOOGLE_ACCOUNT, "an address such as plan@shop.iam.gserviceaccount.com"),
        GOOGLE_APPLY_ACCOUNT(CloudOptions.GOOGLE_ACCOUNT, "an address such as apply@shop.iam.gserviceaccount.com"),
        AZURE_TENANT(CloudOptions.GUID, "a GUID"),
        AZURE_SUBSCRIPTION(CloudOptions.GUID, "a GUID"),
        AZURE_PLAN_CLIENT(CloudOptions.GUID, "a GUID"),
        AZURE_APPLY_CLIENT(CloudOptions.GUID, "a GUID");

        private final String pattern;
        private final String expected;

        Flag(String pattern, String expected) {
            this.pattern = pattern;
            this.expected = expected;
        }

        String option() {
            return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        boolean accepts(String value) {
            return value.matches(pattern);
        }

        /** The error does not quote the value, which may be a key that was pasted by mistake. */
        String valid(String value) {
            if (!accepts(value)) {
                throw UserError.badInputLine(option() + " takes " + expected);
            }
            return value;
        }
    }

    /** A flag's values by stack. The key of the value for all stacks is the empty string. */
    Map<String, String> byStack(Flag flag) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String given : given(flag)) {
            String[] parts = (given.matches("[\\w./-]+=.*") ? given : "=" + given).split("=", 2);
            if (values.put(parts[0], flag.valid(parts[1].strip())) != null) {
                throw UserError.badInputLine(flag.option() + " is given twice for "
                        + (parts[0].isEmpty() ? "all stacks; write STACK=VALUE for one stack" : parts[0]));
            }
        }
        return values;
    }

    private List<String> given(Flag flag) {
        return switch (flag) {
            case AWS_ACCOUNT -> awsAccount;
            case AWS_STATE_ACCOUNT -> awsStateAccount;
            case AWS_PLAN_ROLE -> awsPlanRole;
            case AWS_APPLY_ROLE -> awsApplyRole;
            case AWS_REGION -> awsRegion;
            case GOOGLE_PROVIDER -> googleProvider;
            case GOOGLE_PLAN_ACCOUNT -> googlePlanAccount;
            case GOOGLE_APPLY_ACCOUNT -> googleApplyAccount;
            case AZURE_TENANT -> azureTenant;
            case AZURE_SUBSCRIPTION -> azureSubscription;
            case AZURE_PLAN_CLIENT -> azurePlanClient;
            case AZURE_APPLY_CLIENT -> azureApplyClient;
        };
    }

    ProfileFlags awsProfiles() {
        return ProfileFlags.of(awsProfiles);
    }

    /** Refuses invalid values, before any slow step. */
    void check() {
        Stream.of(Flag.values()).forEach(this::byStack);
        awsProfiles();
        if (!awsAdminFor.stream().allMatch(AwsRoles::isArn)) {
            throw UserError.badInput("--aws-admin-for takes an ARN such as arn:aws:iam::123456789012:role/deploy");
        }
        if (issuer != null && !ClusterIssuer.isValid(issuer)) {
            throw UserError.badInput("--oidc-issuer takes an https URL without a user or a query");
        }
        for (CloudVariable variable : CloudIdentities.variables(environment)) {
            if (!CloudEnvironment.isAllowed(variable)) {
                throw UserError.badInputLine(
                        "--cloud-env cannot set " + variable.name
                                + "; it takes AWS_, GOOGLE_, ARM_ and AZURE_ variables with up to 512 ASCII characters. Keys and passwords belong in the stack's secrets");
            }
            if (CloudIdentities.IDENTITY.contains(variable.name)) {
                throw UserError.badInputLine(
                        "--cloud-env cannot set " + variable.name
                                + ", because plans and applies would share one identity; use that cloud's plan and apply flags");
            }
        }
    }
}
