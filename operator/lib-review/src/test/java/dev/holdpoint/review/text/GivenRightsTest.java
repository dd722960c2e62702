package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who gets a right, wherever that is written and whatever its type is called. */
class GivenRightsTest {
    private static final String ALLOW = "{\\\"Statement\\\": [{\\\"Effect\\\": \\\"Allow\\\", ";

    private static final String NODES =
            "- {rolearn: a, username: 'system:node:{{EC2PrivateDNSName}}', groups: ['system:nodes']}\\n";

    private static final String ADMIN = "- {rolearn: b, username: b, groups: ['system:masters']}\\n";

    private static String text(String template) {
        return template.replace("ALLOW", ALLOW).replace("NODES", NODES).replace("ADMIN", ADMIN);
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        azurerm_role_assignment | null | {"role_definition_name": "Key Vault Contributor"} | `role_definition_name` becomes `Key Vault Contributor`.
        azurerm_pim_active_role_assignment | null | {"role_definition_id": "/x/8e3af657"} | `role_definition_id` becomes `/x/8e3af657`.
        azuread_directory_role_member | null | {"role_object_id": "62e90394", "member_object_id": "1"} | `member_object_id` becomes `1`.
        google_billing_account_iam_member | null | {"role": "roles/billing.admin", "member": "group:a"} | `role` becomes `roles/billing.admin`.
        google_project_iam_member | null | {"role": "roles/compute.osAdminLogin", "member": "group:a"} | `role` becomes `roles/compute.osAdminLogin`.
        google_project_iam_member | null | {"role": "roles/container.developer", "member": "group:a"} | `role` becomes `roles/container.developer`.
        google_project_iam_member | null | {"role": "roles/datastore.owner", "member": "group:a"} | `role` becomes `roles/datastore.owner`.
        google_project_iam_member | null | {"role": "roles/cloudbuild.builds.editor", "member": "group:a"} | `role` becomes `roles/cloudbuild.builds.editor`.
        aws_eks_access_policy_association | null | {"policy_arn": "arn:aws:eks::aws:cluster-access-policy/AmazonEKSEditPolicy"} | `policy_arn` becomes `arn:aws:eks::aws:cluster-access-policy/AmazonEKSEditPolicy`.
        aws_api_gateway_rest_api_policy | null | {"policy": "ALLOW\\"Principal\\": \\"*\\", \\"Action\\": \\"execute-api:Invoke\\", \\"Resource\\": \\"*\\"}]}"} | It is open to everybody.
        aws_s3control_multi_region_access_point_policy | null | {"details": [{"name": "a", "policy": "ALLOW\\"Principal\\": \\"*\\", \\"Action\\": \\"s3:GetObject\\", \\"Resource\\": \\"x\\"}]}"}]} | It is open to everybody.
        minio_policy | null | {"rules": "ALLOW\\"Action\\": \\"s3:*\\", \\"Resource\\": \\"x\\"}]}"} | It allows `s3:*`.
        aws_ecr_registry_policy | null | {"policy": "{\\"Statement\\": [], \\"Statement\\": [{\\"Effect\\": \\"Allow\\"}]}"} | Its policy is not a valid policy document.
        aws_ecr_registry_policy | null | {"policy": "{\\"\\\\u0053tatement\\": [], \\"\\\\u0053tatement\\": [{\\"\\\\u0045ffect\\": \\"Allow\\"}]}"} | Its policy is not a valid policy document.
        aws_ecr_registry_policy | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Deny\\", \\"Principal\\": \\"*\\", \\"Action\\": \\"ecr:Put*\\", \\"Resource\\": \\"x\\"}]}"} | {"policy": "{\\"Statement\\": []}"} | It no longer denies `ecr:put*`.
        kubernetes_config_map_v1 | {"data": {"mapRoles": "NODES"}} | {"data": {"mapRoles": "NODESADMIN"}} | Someone joins a group with full cluster access (`system:masters`).
        kubernetes_config_map_v1_data | null | {"data": {"mapUsers": "[{userarn: x, groups: [\\"system:\\\\u006dasters\\"]}]"}} | Someone joins a group with full cluster access (`system:masters`).
        kubernetes_manifest | {"manifest": {"kind": "ConfigMap", "data": {"mapRoles": "ADMIN"}}} | {"manifest": {"kind": "ConfigMap", "data": {"mapRoles": "- {rolearn: b, username: b, groups: &g ['system:masters']}\\n- {rolearn: c, groups: *g}\\n"}}} | Someone joins a group with full cluster access (`system:masters`).
        tls_cert_request | null | {"subject": [{"common_name": "me", "organization": "system:masters"}]} | Someone joins a group with full cluster access (`system:masters`).
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"s3:GetObject\\", \\"Resource\\": \\"arn:aws:s3:::acme-*\\"}]}"} | It allows `s3:getobject` on everything that matches `arn:aws:s3:::acme-*`.
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"secretsmanager:GetSecretValue\\", \\"Resource\\": \\"arn:aws:secretsmanager:eu-west-1:123456789012:secret:prod/*\\"}]}"} | It allows `secretsmanager:getsecretvalue` on everything that matches `arn:aws:secretsmanager:eu-west-1:123456789012:secret:prod/*`.
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"ssm:GetParameter\\", \\"Resource\\": \\"arn:aws:ssm:eu-west-1:123456789012:parameter/prod/*\\"}]}"} | It allows `ssm:getparameter` on everything that matches `arn:aws:ssm:eu-west-1:123456789012:parameter/prod/*`.
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"dynamodb:PutItem\\", \\"Resource\\": \\"arn:aws:dynamodb:eu-west-1:123456789012:table/acme-*\\"}]}"} | It allows `dynamodb:putitem` on everything that matches `arn:aws:dynamodb:eu-west-1:123456789012:table/acme-*`.
        aws_iam_role | {"assume_role_policy": "ALLOW\\"Principal\\": {\\"Service\\": [\\"lambda.amazonaws.com\\"]}, \\"Action\\": \\"sts:AssumeRole\\"}]}"} | {"assume_role_policy": "ALLOW\\"Principal\\": {\\"Service\\": [\\"lambda.amazonaws.com\\", \\"ec2.amazonaws.com\\"]}, \\"Action\\": \\"sts:AssumeRole\\"}]}"} | It lets `ec2.amazonaws.com` in.
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"ecr:PutImage\\", \\"Resource\\": \\"arn:aws:ecr:eu-west-1:123456789012:repository/prod/*\\"}]}"} | It allows `ecr:putimage` on everything that matches `arn:aws:ecr:eu-west-1:123456789012:repository/prod/*`.
        """)
    void it_is_asked_about(String type, String before, String after, String saw) {
        assertThat(ReachRulesTest.found(type, text(before), text(after), "{}", "{}"))
                .contains("identity-widened: " + saw);
    }

    /** What only the apply makes known could be anything. */
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_ecr_registry_policy | {"policy": true} | {"policy": {}} | true
        kubernetes_config_map_v1 | {"data": {"mapRoles": true}} | {"data": {}} | true
        kubernetes_config_map_v1 | {"data": {"url": true}} | {"data": {}} | false
        aws_s3control_multi_region_access_point_policy | {"details": [{"policy": true}]} | {"details": [{}]} | true
        aws_alb_listener | {"ssl_policy": true} | {"port": {}} | false
        """)
    void who_gets_what_is_not_hidden_in_what_is_not_known_yet(
            String type, String unknown, String configured, boolean asked) {
        assertThat(ReachRulesTest.found(type, "null", "{\"data\": {}, \"details\": [{}]}", unknown, configured))
                .hasSize(asked ? 1 : 0)
                .allMatch(finding -> finding.startsWith("identity-widened"));
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        kubernetes_config_map_v1 | {"data": {"mapRoles": "ADMIN"}} | {"data": {"mapRoles": "NODESADMIN"}}
        kubernetes_config_map_v1 | {"data": {"mapRoles": "NODES# system:masters is for nobody\\n"}} | {"data": {"mapRoles": "NODES- {rolearn: c, username: c, groups: [viewers]}\\n# system:masters is for nobody\\n"}}
        google_tasks_queue_iam_member | null | {"role": "roles/cloudtasks.enqueuer", "member": "serviceAccount:a"}
        google_project_iam_member | null | {"role": "roles/datastore.user", "member": "serviceAccount:a"}
        aws_eks_access_policy_association | null | {"policy_arn": "arn:aws:eks::aws:cluster-access-policy/AmazonEKSViewPolicy"}
        aws_ecr_registry_policy | null | {"policy": "ALLOW\\"Principal\\": {\\"Service\\": \\"replication.ecr.amazonaws.com\\"}, \\"Action\\": \\"ecr:ReplicateImage\\", \\"Resource\\": \\"x\\"}]}"}
        aws_cloudwatch_log_data_protection_policy | null | {"policy_document": "{\\"Statement\\": [{\\"Sid\\": \\"a\\", \\"Operation\\": {\\"Audit\\": {}}}]}"}
        terraform_data | null | {"input": "ALLOW\\"Action\\": \\"*\\", \\"Resource\\": \\"*\\"}]}"}
        null_resource | null | {"triggers": {"policy": "ALLOW\\"Action\\": \\"*\\", \\"Resource\\": \\"*\\"}]}"}}
        aws_cloudwatch_event_rule | null | {"event_pattern": "{\\"detail\\": {\\"Statement\\": [\\"a\\"]}}"}
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"s3:GetObject\\", \\"Resource\\": \\"arn:aws:s3:::acme/a/*\\"}]}"}
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"secretsmanager:GetSecretValue\\", \\"Resource\\": \\"arn:aws:secretsmanager:eu-west-1:123456789012:secret:prod/db-??????\\"}]}"}
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"dynamodb:Query\\", \\"Resource\\": \\"arn:aws:dynamodb:*:*:table/orders/index/*\\"}]}"}
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"lambda:InvokeFunction\\", \\"Resource\\": \\"arn:aws:lambda:eu-west-1:123456789012:function:web:*\\"}]}"}
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"sqs:GetQueueAttributes\\", \\"Resource\\": \\"arn:aws:sqs:eu-west-1:123456789012:acme-*\\"}]}"}
        aws_iam_role | {"assume_role_policy": "ALLOW\\"Principal\\": {\\"Service\\": [\\"ec2.amazonaws.com\\", \\"lambda.amazonaws.com\\"]}, \\"Action\\": \\"sts:AssumeRole\\"}]}"} | {"assume_role_policy": "ALLOW\\"Principal\\": {\\"Service\\": [\\"lambda.amazonaws.com\\", \\"ec2.amazonaws.com\\"]}, \\"Action\\": \\"sts:AssumeRole\\"}]}"}
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"execute-api:Invoke\\", \\"Resource\\": \\"arn:aws:execute-api:eu-west-1:123456789012:abc123/*/GET/pets\\"}]}"}
        aws_iam_policy | null | {"policy": "ALLOW\\"Action\\": \\"logs:TagResource\\", \\"Resource\\": \\"arn:aws:logs:eu-west-1:123456789012:log-group:/aws/lambda/fn*:*\\"}]}"}
        """)
    void an_everyday_change_is_not(String type, String before, String after) {
        assertThat(ReachRulesTest.found(type, text(before), text(after), "{}", "{}"))
                .isEmpty();
    }
}
