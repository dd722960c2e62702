package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateHarmsTest {
    private static ObjectNode stack(String template) {
        return GuardedPlan.yaml("{id: shop, name: shop}").put("template_body", template);
    }

    private static String template(String type, String properties) {
        return "Resources:\n  It: {Type: 'AWS::" + type + "', Properties: {" + properties + "}}\n";
    }

    private static GuardedPlan edit(String before, String after) {
        return new GuardedPlan(TemplatePlan.STACK).with(TemplatePlan.STACK, stack(before), stack(after), "update");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            S3::Bucket | LifecycleConfiguration: {Rules: [{Status: Enabled, ExpirationInDays: @}]} | 30 | 1 | guarded
            S3::Bucket | LifecycleConfiguration: {Rules: [{Status: Enabled, ExpirationInDays: @}]} | 30 | 60 | HIGH
            S3::Bucket | LifecycleConfiguration: @ | {} | !ImportValue rules | guarded
            DynamoDB::Table | TimeToLiveSpecification: {AttributeName: at, Enabled: @} | false | true | guarded
            DynamoDB::Table | PointInTimeRecoverySpecification: {PointInTimeRecoveryEnabled: @} | true | true, RecoveryPeriodInDays: 7 | guarded
            DynamoDB::Table | PointInTimeRecoverySpecification: {PointInTimeRecoveryEnabled: @} | false | true, RecoveryPeriodInDays: 7 | NORMAL
            EFS::FileSystem | BackupPolicy: {Status: @} | ENABLED | DISABLED | guarded
            KMS::Key | EnableKeyRotation: @ | true | false | guarded
            KMS::Key | @ | Description: a | Enabled: false | guarded
            Backup::BackupPlan | BackupPlan: {BackupPlanRule: [{Lifecycle: {DeleteAfterDays: @}}]} | 35 | 1 | CRITICAL
            Logs::LogGroup | RetentionInDays: @ | 30 | 7 | CRITICAL
            EC2::Instance | InstanceType: @, BlockDeviceMappings: [{DeviceName: /dev/sdf, Ebs: {VolumeSize: 9}}] | t3.small | t3.large | HIGH
            EC2::Instance | ImageId: @, BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeSize: 9}}] | a | b | HIGH
            """)
    void a_property_is_judged_as_in_terraform(String type, String properties, String old, String now, String outcome) {
        GuardedPlan plan =
                edit(template(type, properties.replace("@", old)), template(type, properties.replace("@", now)));
        assertThat(plan.outcome(plan.terms)).isEqualTo(outcome);
        plan.assertNeedsLift(outcome.equals("guarded"));
    }

    @ParameterizedTest
    @CsvSource({"Bücher, false", "Bächer, true", "B?cher, true"})
    void question_marks_are_compared_as_the_characters_that_were_applied(String name, boolean replaced) {
        edit(template("SQS::Queue", "QueueName: 'B?cher'"), template("SQS::Queue", "QueueName: '" + name + "'"))
                .written(
                        Map.of("main.tf", "", "shop.yaml", template("SQS::Queue", "QueueName: Bücher")),
                        Map.of("main.tf", ""))
                .assertNeedsLift(replaced);
    }
}
