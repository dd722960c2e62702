package dev.holdpoint.e2e.aws;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The AWS accounts of the repository {@code several-accounts}, as they are before Holdpoint. */
public final class TeamAccounts {
    public static final String SHOP = "111111111111";
    public static final String MONITORING = "222222222222";
    public static final String STATES = "333333333333";

    /** Has the users, who can only assume roles. */
    public static final String PEOPLE = "444444444444";

    public static final String BUCKET = "shop-states";
    public static final String KEY = "app.tfstate";
    public static final String TABLE = "terraform-locks";

    private final MotoAccounts aws;

    public TeamAccounts(MotoAccounts aws) {
        this.aws = aws;
        user("pipeline", "*");
        user("on-call", "arn:aws:iam::*:role/holdpoint-emergency");
        administrator(SHOP, "builder");
        administrator(MONITORING, "deployer");
        administrator(STATES, "state-keeper");
        aws.administer(
                STATES,
                "s3",
                "create_bucket",
                Map.of(
                        "Bucket",
                        BUCKET,
                        "CreateBucketConfiguration",
                        Map.of("LocationConstraint", MotoAccounts.REGION)));
        // The table in the attestor's account is a decoy: a bare name would lock that one.
        for (String account : List.of(STATES, SHOP)) {
            aws.administer(
                    account,
                    "dynamodb",
                    "create_table",
                    Map.of(
                            "TableName",
                            TABLE,
                            "BillingMode",
                            "PAY_PER_REQUEST",
                            "KeySchema",
                            List.of(Map.of("AttributeName", "LockID", "KeyType", "HASH")),
                            "AttributeDefinitions",
                            List.of(Map.of("AttributeName", "LockID", "AttributeType", "S"))));
        }
    }

    public static String role(String account, String name) {
        return "arn:aws:iam::" + account + ":role/" + name;
    }

    private static String policy(String... statements) {
        return "{\"Version\": \"2012-10-17\", \"Statement\": [" + String.join(", ", statements) + "]}";
    }

    private void user(String name, String roles) {
        aws.administer(PEOPLE, "iam", "create_user", Map.of("UserName", name));
        aws.administer(
                PEOPLE,
                "iam",
                "put_user_policy",
                Map.of(
                        "UserName",
                        name,
                        "PolicyName",
                        "roles",
                        "PolicyDocument",
                        policy("{\"Effect\": \"Allow\", \"Action\": \"sts:AssumeRole\", \"Resource\": \"" + roles
                                + "\"}")));
    }

    /** It trusts every account, as a role that trusts a whole organisation does. */
    private static String trust(String... more) {
        return policy(Stream.concat(
                        Stream.of(
                                "{\"Effect\": \"Allow\", \"Action\": \"sts:AssumeRole\", \"Principal\": {\"AWS\": \"*\"}}"),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    private void administrator(String account, String name) {
        aws.administer(account, "iam", "create_role", Map.of("RoleName", name, "AssumeRolePolicyDocument", trust()));
        aws.administer(
                account,
                "iam",
                "attach_role_policy",
                Map.of("RoleName", name, "PolicyArn", "arn:aws:iam::aws:policy/AdministratorAccess"));
    }

    /** Gives the role {@code builder} its first trust policy, with these statements added. */
    public void letBuilderTrust(String... statements) {
        aws.administer(
                SHOP,
                "iam",
                "update_assume_role_policy",
                Map.of("RoleName", "builder", "PolicyDocument", trust(statements)));
    }

    /** The file that the pipeline passes to {@code init}. */
    public String backendFile() {
        return """
                bucket         = "%1$s"
                key            = "%2$s"
                region         = "%3$s"
                dynamodb_table = "%4$s"
                use_path_style = true
                endpoints      = { s3 = "%5$s", dynamodb = "%5$s", sts = "%5$s", iam = "%5$s" }
                """.formatted(BUCKET, KEY, MotoAccounts.REGION, TABLE, aws.endpoint);
    }

    /** The items of an account's lock table, as JSON. */
    public List<String> lockTable(String account) {
        return aws.administer(account, "dynamodb", "scan", Map.of("TableName", TABLE))
                .path("Items")
                .valueStream()
                .map(JsonNode::toString)
                .toList();
    }
}
