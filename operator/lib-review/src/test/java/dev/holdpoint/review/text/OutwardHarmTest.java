package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.verdict.dataloss.CloudIndex;
import dev.holdpoint.core.verdict.dataloss.CloudTarget;
import dev.holdpoint.core.verdict.dataloss.OutwardHarm;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.PlanIdentity;
import dev.holdpoint.review.engine.EngineFormats;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of production's resources a plan of another stack reaches. */
class OutwardHarmTest {
    private static final CloudIndex PRODUCTION = CloudIndex.of(
            GuardedPlan.CATALOG,
            new EngineFormats()
                    .stateValues(GuardedPlan.yaml("""
            version: 4
            resources:
            - {mode: managed, type: aws_sqs_queue, name: a, instances: [{attributes: {id: 'https://sqs/111/jobs', url: 'https://sqs/111/jobs', name: jobs, arn: 'arn:aws:sqs:eu-west-1:111:jobs'}}]}
            - {mode: managed, type: aws_s3_bucket, name: a, instances: [{attributes: {id: files, bucket: files, arn: 'arn:aws:s3:::files'}}]}
            - {mode: managed, type: aws_db_instance, name: a, instances: [{attributes: {id: db-1, identifier: db, arn: 'arn:aws:rds:eu-west-1:111:db:db'}}]}
            - {mode: managed, type: aws_secretsmanager_secret, name: a, instances: [{attributes: {id: s, arn: 'arn:aws:secretsmanager:eu-west-1:111:secret:s'}}]}
            - {mode: managed, type: aws_cognito_user_pool, name: a, instances: [{attributes: {id: p1, name: customers, arn: 'arn:aws:cognito-idp:eu-west-1:111:userpool/p1'}}]}
            - {mode: managed, type: aws_cloudformation_stack, name: a, instances: [{attributes: {id: 'arn:aws:cloudformation:eu-west-1:111:stack/live/1', parameters: {Stage: live}, template_body: '{Parameters: {Stage: {Type: String}}, Resources: {
                Mail: {Type: AWS::SQS::Queue, Properties: {QueueName: !Sub "${Stage}-mail"}}, Unnamed: {Type: AWS::SQS::Queue},
                Photos: {Type: AWS::S3::Bucket, Properties: {BucketName: photos}}}}'}}]}
            - {mode: managed, type: azurerm_storage_account, name: a, instances: [{attributes: {id: /subscriptions/s/resourceGroups/live/providers/Microsoft.Storage/storageAccounts/a}}]}
            - {mode: managed, type: mongodbatlas_advanced_cluster, name: a, instances: [{attributes: {name: orders, project_id: live}}]}
            - {mode: managed, type: google_sql_database, name: a, instances: [{attributes: {id: projects/p/instances/live/databases/shop, name: shop, project: p, instance: live}}]}
            """).toString().getBytes(StandardCharsets.UTF_8))
                    .orElseThrow());

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            create | aws_sqs_queue | name: jobs, region: eu-west-1 | 111 | YES
            create | aws_sqs_queue | name: jobs, region: eu-west-1 | 222 | NO
            create | aws_sqs_queue | name: jobs, region: us-east-1 | 111 | NO
            create | aws_sqs_queue | name: jobs | 111 | MAYBE
            create | aws_sqs_queue | name: UNKNOWN, name_prefix: jobs | 111 | NO
            create | aws_sqs_queue | name: other, region: eu-west-1 | 111 | NO
            create | aws_sqs_queue | name: live-mail, region: eu-west-1 | 111 | YES
            create | aws_sqs_queue | name: live-mail, region: eu-west-1 | 222 | NO
            create | aws_sqs_queue | name: live-mail | 111 | MAYBE
            delete | aws_sqs_queue | id: x, name: live-mail, arn: 'arn:aws:sqs:eu-west-1:111:live-mail' | 111 | YES
            delete | aws_sqs_queue | id: x, name: live-mail, arn: 'arn:aws:sqs:us-east-1:111:live-mail' | 111 | NO
            delete | aws_sns_topic | id: x, name: live-mail, arn: 'arn:aws:sns:eu-west-1:111:live-mail' | 111 | NO
            delete | awscc_s3_bucket | id: photos | 222 | YES
            create | aws_s3_bucket_lifecycle_configuration | bucket: photos, rule: [{status: Enabled, expiration: [{days: 1}]}] | 222 | YES
            create | aws_cloudformation_stack | region: eu-west-1, template_body: 'Resources: {Q: {Type: AWS::SQS::Queue, Properties: {QueueName: jobs}}}' | 111 | YES
            create | aws_cloudformation_stack | region: eu-west-1, template_body: 'Resources: {Q: {Type: AWS::SQS::Queue, Properties: {QueueName: live-mail}}}' | 222 | NO
            delete | aws_cloudformation_stack | id: 'arn:aws:cloudformation:eu-west-1:111:stack/b/2', template_body: 'Resources: {Q: {Type: AWS::SQS::Queue, Properties: {QueueName: jobs}}}' | 111 | YES
            delete | aws_cloudformation_stack | id: 'arn:aws:cloudformation:eu-west-1:111:stack/b/2', template_body: 'Resources: {Q: {Type: AWS::SQS::Queue, DeletionPolicy: Retain, Properties: {QueueName: jobs}}}' | 111 | NO
            delete | aws_cloudformation_stack | id: 'arn:aws:cloudformation:eu-west-1:111:stack/b/2', template_body: 'Resources: {Unnamed: {Type: AWS::SQS::Queue}}' | 111 | NO
            create | aws_cognito_user_pool | name: customers, region: eu-west-1 | 111 | NO
            create | google_sql_database | name: shop, project: p, instance: staging | 111 | NO
            create | azurerm_resource_group_template_deployment | deployment_mode: Complete, resource_group_name: live, template_content: '{"resources": []}' | 111 | MAYBE
            create | azurerm_resource_group_template_deployment | deployment_mode: Complete, resource_group_name: test, template_content: '{"resources": []}' | 111 | NO
            create | mongodbatlas_cloud_backup_snapshot_restore_job | delivery_type_config: [{target_cluster_name: orders, target_project_id: live}] | 111 | YES
            create | mongodbatlas_cloud_backup_snapshot_restore_job | project_id: live, delivery_type_config: [{target_cluster_name: orders, target_project_id: test}] | 111 | NO
            create | aws_s3_object | bucket: files, key: files | 111 | NO
            create | aws_s3_bucket_versioning | bucket: files, versioning_configuration: [{status: Suspended}] | 222 | YES
            create | aws_s3_bucket_lifecycle_configuration | bucket: files, rule: [{status: Enabled, expiration: [{days: 1}]}] | 222 | YES
            create | aws_s3_bucket_lifecycle_configuration | bucket: UNKNOWN, rule: [{status: Enabled, expiration: [{days: 1}]}] | 222 | MAYBE
            delete | aws_sqs_queue | id: x, arn: 'arn:aws:sqs:eu-west-1:111:jobs' | 222 | YES
            forget | aws_sqs_queue | id: x, arn: 'arn:aws:sqs:eu-west-1:111:jobs' | 111 | NO
            delete | awscc_rds_db_instance | id: db, db_instance_arn: 'arn:aws:rds:eu-west-1:111:db:db' | 111 | YES
            delete | aws_cloudcontrolapi_resource | id: db, type_name: 'AWS::RDS::DBInstance', properties: '{"DBInstanceArn": "arn:aws:rds:eu-west-1:111:db:db"}' | 111 | YES
            delete | aws_cloudwatch_event_target | id: x, arn: 'arn:aws:sqs:eu-west-1:111:jobs' | 111 | NO
            delete | aws_secretsmanager_secret_version | id: x, arn: 'arn:aws:secretsmanager:eu-west-1:111:secret:s' | 111 | NO
            """)
    void names_count_within_an_account_and_region(
            String action, String type, String values, String account, CloudTarget.Match match) {
        ObjectNode resource = GuardedPlan.yaml("{" + values + "}");
        boolean creates = action.equals("create");
        GuardedPlan plan = new GuardedPlan("none.none")
                .with(type + ".b", creates ? null : resource, creates ? resource : null, action);
        plan.json
                .withArray("/configuration/root_module/resources")
                .add(GuardedPlan.yaml("{address: " + type + ".b, provider_config_key: aws, expressions: {}}"));
        CheckInput seen = plan.judge(plan.terms.plannedAs(
                        new PlanIdentity(List.of("arn:aws:iam::" + account + ":role/plan"), List.of(), false)))
                .seen();
        assertThat(OutwardHarm.of(seen, "staging", any -> true).stream()
                        .flatMap(it -> PRODUCTION.find(it.target()).map(it.target()::match))
                        .findFirst()
                        .orElse(CloudTarget.Match.NO))
                .isEqualTo(match);
    }
}
