package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.engine.PlanJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Write access for the identity that the stack's settings give to plans. JSON is written with single quotes. */
class PlanRoleWritesTest {
    private static final Catalog CATALOG = CatalogFiles.load();
    private static final String PLAN = "arn:aws:iam::123456789012:role/ci/plan";

    private static List<String> found(String type, String before, String after, String expressions) throws IOException {
        StackSpec stack = new ObjectMapper().readValue("""
            {"cloud": {"awsProfiles": [{"planRole": "arn:aws:iam::222222222222:role/dns-plan"}], "plan": [
              {"name": "AWS_ROLE_ARN", "value": "%s"}, {"name": "ARM_CLIENT_ID", "value": "1"},
              {"name": "GOOGLE_SERVICE_ACCOUNT_EMAIL", "value": "plan@p"}]}}""".formatted(PLAN), StackSpec.class);
        String json = """
            {'format_version': '1.2', 'terraform_version': '1.11.4', 'errored': false, 'resource_changes': [
              {'address': '%1$s.x', 'mode': 'managed', 'type': '%1$s', 'name': 'x', 'provider_name': 'p',
               'change': {'actions': ['%2$s'], 'before': %3$s, 'after': %4$s}}],
             'configuration': {'root_module': {'resources': [
              {'address': '%1$s.x', 'mode': 'managed', 'type': '%1$s', 'expressions': %5$s}]}}}""".formatted(type, before == null ? "create" : "update", before, after, expressions)
                .replace('\'', '"')
                .replace("PLAN", PLAN);
        PlanReading.Sound read = (PlanReading.Sound) PlanJson.read(json.getBytes(StandardCharsets.UTF_8));
        return Checks.judge(CheckInput.of(
                        read.plan(), EffectivePolicies.of(Optional.of(stack), List.of(), Map.of(), CATALOG)))
                .findings()
                .stream()
                .filter(it -> it.rule().equals("plan-role-writes"))
                .map(it -> it.tier().name() + " " + it.saw())
                .toList();
    }

    private static List<String> critical(String grant) {
        return grant == null
                ? List.of()
                : List.of("CRITICAL Grants write access to the stack's plan role: " + grant + ".");
    }

    private static String policy(String attribute, String statement) {
        return "{'role': 'plan', '%s': '%s'}"
                .formatted(attribute, ("{'Statement': {'Effect': 'Allow', " + statement + "}}").replace("'", "\\'"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_kms_key | policy | 'Principal': {'AWS': 'PLAN'}, 'Action': ['kms:Put*', 'kms:List*'] | `kms:put*`
        aws_kms_key | policy | 'Principal': {'AWS': 'PLAN'}, 'Action': ['kms:Decrypt', 'kms:Describe*'] |
        aws_kms_key | policy | 'Principal': {'AWS': 'PLAN-b'}, 'Action': 'kms:*' |
        aws_kms_key | policy | 'Principal': {'AWS': 'arn:aws:iam::123456789012:root'}, 'Action': 'kms:*' |
        aws_kms_key | policy | 'Principal': {'AWS': 'arn:aws:iam::222222222222:role/dns-plan'}, 'Action': '*' | `*`
        aws_s3_bucket_policy | policy | 'Principal': {'AWS': 'arn:aws:sts::123456789012:assumed-role/plan/17'}, 'Action': 's3:*' | `s3:*`
        aws_s3_bucket_policy | policy | 'Principal': '*', 'Action': 's3:*', 'Condition': {'ArnLike': {'aws:PrincipalArn': '*/ci/*'}} | `s3:*`
        aws_iam_role | assume_role_policy | 'Principal': {'AWS': 'PLAN'}, 'Action': 'sts:AssumeRole' | `sts:assumerole` (unless the assumed role is read-only)
        aws_iam_role_policy | policy | 'Action': 'sqs:SendMessage' | `sqs:sendmessage`
        aws_iam_role_policy | policy | 'NotAction': 'iam:Get*' | every action that `NotAction` does not list
        aws_iam_role_policy | policy | 'Action': 'secretsmanager:GetSecretValue' |
        """)
    void policy_documents(String type, String attribute, String statement, String grant) throws IOException {
        String resource = policy(attribute, statement);
        assertThat(found(type, null, resource, "{}")).isEqualTo(critical(grant));
        assertThat(found(type, null, resource.replace("Allow", "Deny"), "{}")).isEmpty();
    }

    @Test
    void only_new_access_counts() throws IOException {
        String key = policy("policy", "'Principal': {'AWS': 'PLAN'}, 'Action': 'kms:*'");
        assertThat(found("aws_kms_key", key.replace("PLAN", "PLAN-old"), key, "{}"))
                .isEqualTo(critical("`kms:*`"));
        assertThat(found("aws_kms_key", key, key.replace("kms:*", "kms:Put*"), "{}"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_iam_role_policy_attachment | 'role': 'plan', 'policy_arn': 'arn:aws:iam::aws:policy/PowerUserAccess' | the policy `PowerUserAccess`
        aws_iam_role_policy_attachment | 'role': 'apply', 'policy_arn': 'arn:aws:iam::aws:policy/PowerUserAccess' |
        aws_iam_role_policy_attachment | 'role': 'plan', 'policy_arn': 'arn:aws:iam::aws:policy/ReadOnlyAccess' |
        aws_iam_policy_attachment | 'roles': ['a', 'plan'], 'policy_arn': 'arn:aws:iam::1:policy/ReadOnly' | the policy `ReadOnly` (unless it is read-only)
        aws_eks_access_entry | 'principal_arn': 'PLAN' |
        aws_eks_access_entry | 'principal_arn': 'PLAN', 'kubernetes_groups': ['ops'] | the Kubernetes group `ops` (unless it is read-only)
        aws_eks_access_policy_association | 'principal_arn': 'PLAN', 'policy_arn': 'arn:aws:eks::aws:cluster-access-policy/AmazonEKSEditPolicy' | the policy `AmazonEKSEditPolicy`
        aws_eks_access_policy_association | 'principal_arn': 'PLAN', 'policy_arn': 'arn:aws:eks::aws:cluster-access-policy/AmazonEKSViewPolicy' |
        aws_kms_grant | 'grantee_principal': 'PLAN', 'operations': ['Decrypt', 'CreateGrant'] | `kms:creategrant`
        google_project_iam_member | 'member': 'serviceAccount:plan@p', 'role': 'roles/editor' | `roles/editor`
        google_project_iam_member | 'member': 'serviceAccount:apply@p', 'role': 'roles/editor' |
        google_project_iam_binding | 'members': ['serviceAccount:plan@p'], 'role': 'roles/storage.objectViewer' |
        google_bigquery_dataset | 'access': [{'user_by_email': 'plan@p', 'role': 'OWNER'}] | `OWNER`
        """)
    void attachments_and_bindings(String type, String attributes, String grant) throws IOException {
        assertThat(found(type, null, "{" + attributes + "}", "{}")).isEqualTo(critical(grant));
    }

    @Test
    void an_azure_role_for_the_caller() throws IOException {
        String caller = "{'principal_id': {'references': ['data.azurerm_client_config.me.object_id']}}";
        String owner = "{'principal_id': '7', 'role_definition_name': 'Owner'}";
        assertThat(found("azurerm_role_assignment", null, owner, caller)).isEqualTo(critical("`Owner`"));
        assertThat(found("azurerm_role_assignment", null, owner.replace("Owner", "Reader"), caller))
                .isEmpty();
        assertThat(found("azurerm_role_assignment", null, owner, "{}")).isEmpty();
    }
}
