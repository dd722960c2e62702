package dev.holdpoint.e2e.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.e2e.runner.Tofu;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engine evaluates the emergency role's trust policy, and the IAM simulator judges who may take the role. */
class EmergencyTrustTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String REGION = "eu-central-1";
    private static final String LOCAL_USER = "arn:aws:iam::111111111111:user/ada";
    private static final String CENTRAL_USER = "arn:aws:iam::999999999999:user/ada";
    private static final String SSO = "arn:aws:iam::999999999999:role/aws-reserved/sso.amazonaws.com/";
    private static final String ON_CALL = "AWSReservedSSO_OnCall_0123456789abcdef";

    @TempDir
    private Path folder;

    private IamSimulator iam;
    private JsonNode trust;

    @Test
    void only_the_configured_login_takes_the_role_in_the_region_of_its_alarm() throws IOException {
        try (IamSimulator simulator = new IamSimulator()) {
            iam = simulator;
            configure("");
            assertThat(admits(LOCAL_USER, true, REGION)).isTrue();
            assertThat(admits(LOCAL_USER, false, REGION)).isFalse();
            assertThat(admits(LOCAL_USER, true, "us-east-1")).isFalse();
            assertThat(admits(CENTRAL_USER, true, REGION)).isFalse();
            assertThat(admits(SSO + ON_CALL, false, REGION)).isFalse();

            configure("emergency_principals = [\"arn:aws:iam::999999999999:root\"]");
            assertThat(admits(CENTRAL_USER, true, REGION)).isTrue();
            assertThat(admits(CENTRAL_USER, false, REGION)).isFalse();

            configure("emergency_identity_center = { account = \"999999999999\", permission_set = \"OnCall\" }");
            assertThat(List.of(SSO + ON_CALL, SSO + "eu-west-1/" + ON_CALL)).allMatch(it -> admits(it, false, REGION));
            assertThat(admits(SSO + ON_CALL, false, "us-east-1")).isFalse();
            assertThat(List.of(
                            CENTRAL_USER,
                            SSO + ON_CALL.replace("OnCall", "OnCall_Viewer"),
                            SSO.replace("999999999999", "888888888888") + ON_CALL,
                            "arn:aws:iam::999999999999:role/" + ON_CALL))
                    .noneMatch(it -> admits(it, false, REGION));
        }
    }

    /** The template's variables and its policy, with constants in place of the provider's values. */
    private void configure(String variables) throws IOException {
        String template = AwsModule.template("emergency.tf");
        String policy = template.split("assume_role_policy = ")[1].split("\n}\n")[0];
        Files.writeString(
                folder.resolve("main.tf"),
                template.split("\ndata \"")[0]
                        + """
                        locals {
                          emergency_iam    = "arn:aws:iam::111111111111"
                          emergency_region = "%s"
                        }
                        output "trust" {
                          value = %s
                        }
                        """.formatted(REGION, policy.replace("${data.aws_partition.current.partition}", "aws")));
        Files.writeString(folder.resolve("terraform.tfvars"), variables + "\n");
        Tofu.run(folder, "apply", "-auto-approve", "-input=false");
        trust = JSON.readTree(Tofu.run(folder, "output", "-raw", "trust"));
    }

    /** The caller's own policy allows everything. */
    private boolean admits(String caller, boolean mfa, String region) {
        ObjectNode simulation = JSON.valueToTree(Map.of(
                "request",
                Map.of(
                        "principal",
                        caller,
                        "action",
                        "sts:AssumeRole",
                        "resource",
                        Map.of(
                                "resource", "arn:aws:iam::111111111111:role/holdpoint-emergency",
                                "accountId", "111111111111"),
                        "contextVariables",
                        Map.of(
                                "aws:PrincipalArn", caller,
                                "aws:MultiFactorAuthPresent", Boolean.toString(mfa),
                                "aws:RequestedRegion", region)),
                "identityPolicies",
                List.of(Map.of(
                        "name",
                        "everything",
                        "policy",
                        Map.of(
                                "Version",
                                "2012-10-17",
                                "Statement",
                                List.of(Map.of("Effect", "Allow", "Action", "*", "Resource", "*")))))));
        return iam.allows(simulation.set("resourcePolicy", trust));
    }
}
